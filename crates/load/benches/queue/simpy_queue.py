"""An M/M/1 queue in SimPy, written as its manual does: a process for each request, and a resource for the server.

Takes the arrival rate and the simulated seconds. Prints the requests served per second of wall time, and their mean latency in ms.
"""

import random
import sys
import time
from collections.abc import Iterator

import simpy

SERVICE_RATE: float = 1000.0


def request(env: simpy.Environment, server: simpy.Resource, latencies: list[float]) -> Iterator[simpy.Event]:
    arrived = env.now
    with server.request() as turn:
        yield turn
        yield env.timeout(random.expovariate(SERVICE_RATE))
    latencies.append(env.now - arrived)


def arrivals(env: simpy.Environment, rate: float, latencies: list[float]) -> Iterator[simpy.Event]:
    server = simpy.Resource(env, capacity=1)
    while True:
        yield env.timeout(random.expovariate(rate))
        env.process(request(env, server, latencies))


def main() -> None:
    rate, seconds = map(float, sys.argv[1:])
    random.seed(1)
    env = simpy.Environment()
    latencies: list[float] = []
    env.process(arrivals(env, rate, latencies))
    start = time.perf_counter()
    env.run(until=seconds)
    elapsed = time.perf_counter() - start
    print(len(latencies) / elapsed, 1000 * sum(latencies) / len(latencies))


if __name__ == "__main__":
    main()
