"""Accounts and the payments between them. Amounts are in cents."""

from database import transaction


class UnknownAccount(Exception):
    pass


class InsufficientFunds(Exception):
    pass


def open_account(account, balance):
    """Creates the account, unless it exists."""
    with transaction() as cursor:
        cursor.execute(
            "INSERT INTO accounts VALUES (%s, %s) ON CONFLICT DO NOTHING", (account, balance)
        )


def get_balance(account):
    """Returns the account's balance. Raises UnknownAccount."""
    with transaction() as cursor:
        cursor.execute("SELECT balance FROM accounts WHERE id = %s", (account,))
        row = cursor.fetchone()
    if row is None:
        raise UnknownAccount
    return row[0]


def pay(idempotency_key, payer, payee, amount):
    """Moves the amount, at most once for each key. Raises UnknownAccount or InsufficientFunds."""
    with transaction() as cursor:
        cursor.execute(
            "SELECT id, balance FROM accounts WHERE id IN (%s, %s)",
            (payer, payee),
        )
        balances = dict(cursor.fetchall())
        if payer not in balances or payee not in balances:
            raise UnknownAccount

        cursor.execute(
            "INSERT INTO payments VALUES (%s, %s, %s, %s) ON CONFLICT DO NOTHING",
            (idempotency_key, payer, payee, amount),
        )
        if cursor.rowcount == 0:
            return  # An earlier attempt has made this payment.
        if balances[payer] < amount:
            raise InsufficientFunds

        balances[payer] -= amount
        balances[payee] += amount
        for account, balance in sorted(balances.items()):
            cursor.execute("UPDATE accounts SET balance = %s WHERE id = %s", (balance, account))
