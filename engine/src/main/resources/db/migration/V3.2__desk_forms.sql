-- The forms that were sent at the desk, so that a repeated submission gets the result of the first.
CREATE TABLE desk_forms (
    id      CHAR(64)    NOT NULL,
    sent_at DATETIME(6) NOT NULL,
    outcome MEDIUMBLOB  NULL,
    CONSTRAINT pk_desk_forms PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_desk_forms_sent ON desk_forms (sent_at);
