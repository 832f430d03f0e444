#!/usr/bin/python3
"""services.py [--requests N] [--repeats R]

Measures requests per second of processor time through a three-tier graph, in the `sim` on PATH and in the same model in
SimPy (Debian's python3-simpy3). Both have Poisson arrivals, network delays, workers with FIFO queues, and a timeout with
retries on every edge; both compute latency percentiles, which must agree. Each figure is the best of R runs. The time of
`sim` is that of its processes in a sweep of 20 seeds; that of SimPy excludes the start of Python.

The last row is a lower bound for SimPy: a model without timeouts, which needs only one process per request.
"""
import argparse
import collections
import json
import random
import resource
import subprocess
import tempfile
import time

import simpy

RATE = 1000  # requests per second
TIERS = [('web', 32, 0.001), ('api', 16, 0.001), ('db', 4, 0.002)]  # name, workers, mean service time
NETWORK = (0.0005, 0.0015)
TIMEOUT, RETRIES = 1, 2
SEEDS = 20  # a single seed would run twice, because sim checks its determinism


def scenario(requests):
    policy = {'timeout': f'{TIMEOUT}s', 'retries': RETRIES}
    services = {name: {'workers': workers, 'service_time': {'kind': 'exponential', 'mean': f'{mean}s'}}
                for name, workers, mean in TIERS}
    for caller, callee in zip(TIERS, TIERS[1:]):
        services[caller[0]]['calls'] = {callee[0]: policy}
    return json.dumps({'sim': 1, 'services': services, 'requests': {'page': policy},
                       'network': {'latency': '{}s..{}s'.format(*NETWORK)}, 'workload': {'arrivals': {'rate': f'{RATE}/s'}},
                       'time': {'run': f'{requests // RATE}s', 'recover': '1s'},
                       'check': [{'latency': {'p99': '1s'}}, 'invariants']})


def run_sim(requests):
    """Returns requests per second, and the mean and the 99th percentile of the latency in seconds."""
    def spent():
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return usage.ru_utime + usage.ru_stime

    with tempfile.NamedTemporaryFile('w', suffix='.yaml') as file:
        file.write(scenario(requests))
        file.flush()
        began = spent()
        output = subprocess.check_output(['sim', 'run', file.name, '--seeds', f'1..{SEEDS}', '--json', '--keep', 'none', '-j', '1',
                                          '--progress', 'none'])
        seconds = spent() - began
    total = collections.Counter()
    for run in json.loads(output)['runs']:
        total.update({number['name']: number['value'] for number in run['numbers']})
    return total['requests'] / seconds, total['latency, mean'] / SEEDS / 1e9, total['latency, 99%'] / SEEDS / 1e9


def run_simpy(requests, has_timeouts):
    """Returns the same figures as run_sim()."""
    env, draw, latencies = simpy.Environment(), random.Random(1), []
    pools = [simpy.Resource(env, workers) for _, workers, _ in TIERS]

    def attempt(tier):
        yield env.timeout(draw.uniform(*NETWORK))
        with pools[tier].request() as worker:
            yield worker
            yield env.timeout(draw.expovariate(1 / TIERS[tier][2]))
            if tier + 1 < len(TIERS):
                yield from call(tier + 1)
        yield env.timeout(draw.uniform(*NETWORK))

    def call_with_retries(tier):
        for _ in range(1 + RETRIES):
            response = env.process(attempt(tier))
            if response in (yield response | env.timeout(TIMEOUT)):
                return

    def request():
        arrived = env.now
        yield from call(0)
        latencies.append(env.now - arrived)

    def arrivals():
        for _ in range(requests):
            yield env.timeout(draw.expovariate(RATE))
            env.process(request())

    call = call_with_retries if has_timeouts else attempt
    began = time.process_time()
    env.process(arrivals())
    env.run()
    latencies.sort()
    return requests / (time.process_time() - began), sum(latencies) / requests, latencies[requests * 99 // 100]


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument('--requests', type=int, default=20_000, help='in one run')
    parser.add_argument('--repeats', type=int, default=3)
    args = parser.parse_args()
    models = {'sim': lambda: run_sim(args.requests), 'SimPy': lambda: run_simpy(args.requests, True),
              'SimPy without timeouts': lambda: run_simpy(args.requests, False)}
    rounds = [{name: run() for name, run in models.items()} for _ in range(args.repeats)]
    best = {name: max(results[name] for results in rounds) for name in models}
    print(f'{"model":24}{"requests/s":>12}{"mean":>10}{"p99":>10}{"sim is":>9}')
    for name, (rate, mean, p99) in best.items():
        print(f'{name:24}{rate:12,.0f}{mean * 1e3:7.2f} ms{p99 * 1e3:7.2f} ms{best["sim"][0] / rate:8.1f}x')


if __name__ == '__main__':
    main()
