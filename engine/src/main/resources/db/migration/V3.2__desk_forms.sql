-- The forms that were submitted at the desk, so that a repeat gets the outcome of the first submission (SubmittedForms).
CREATE TABLE desk_forms (
    -- A SHA-256 hash of the form's random ID, its operator and its content.
    id         CHAR(64)    NOT NULL,
    -- Encrypted like a session. Null while the form is being processed, or if it has failed.
    outcome    MEDIUMBLOB  NULL,
    expires_at DATETIME(6) NOT NULL,
    CONSTRAINT pk_desk_forms PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_desk_forms_expires ON desk_forms (expires_at);
