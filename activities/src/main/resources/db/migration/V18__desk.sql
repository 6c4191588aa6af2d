-- Who is logged in at the desk. The id is a hash of the browser's cookie and the operator's configured password,
-- so this table can neither be used to log in nor be forged.
CREATE TABLE desk_sessions (
    id           CHAR(64)     NOT NULL,
    operator     VARCHAR(128) NOT NULL,
    started_at   DATETIME(6)  NOT NULL,
    last_used_at DATETIME(6)  NOT NULL,
    CONSTRAINT pk_desk_sessions PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Returned refunds that a person has dealt with. Append-only.
CREATE TABLE handled_returns (
    job_id     BIGINT       NOT NULL,
    handled_by VARCHAR(128) NOT NULL,
    reason     VARCHAR(500) NOT NULL,
    at         DATETIME(6)  NOT NULL,
    CONSTRAINT pk_handled_returns PRIMARY KEY (job_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
