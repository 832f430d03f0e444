CREATE TABLE accounts (
    id      text PRIMARY KEY,
    balance bigint NOT NULL CHECK (balance >= 0)  -- in cents
);

CREATE TABLE payments (
    idempotency_key text PRIMARY KEY,
    payer           text NOT NULL REFERENCES accounts,
    payee           text NOT NULL REFERENCES accounts,
    amount          bigint NOT NULL CHECK (amount > 0),
    CHECK (payer <> payee)
);
