import time
import uuid
from concurrent.futures import ThreadPoolExecutor

from client import request


def open_account(name, balance):
    account = f"{name}-{uuid.uuid4().hex[:12]}"
    assert request("PUT", f"/accounts/{account}", {"balance": balance}) == (200, {})
    return account


def balance(account):
    status, body = request("GET", f"/accounts/{account}")
    assert status == 200, body
    return body["balance"]


def pay(payer, payee, amount):
    status, _ = request("POST", "/payments", {"payer": payer, "payee": payee, "amount": amount})
    return status


def test_merchant_receives_every_payment():
    merchant = open_account("merchant", 0)
    customers = [open_account("customer", 1000) for _ in range(4)]

    with ThreadPoolExecutor(max_workers=12) as pool:
        payments = []
        for customer in customers * 3:
            payments.append(pool.submit(pay, customer, merchant, 100))
            time.sleep(0.15)

    assert [payment.result() for payment in payments] == [200] * 12
    assert balance(merchant) == 1200
    assert [balance(customer) for customer in customers] == [700] * 4


def test_overdraft_is_refused():
    merchant = open_account("merchant", 0)
    customer = open_account("customer", 50)

    assert pay(customer, merchant, 100) == 402
    assert (balance(customer), balance(merchant)) == (50, 0)
