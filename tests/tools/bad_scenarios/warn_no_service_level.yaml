sim: 1
services: {db: {}}
workload: {arrivals: {rate: 100/s}}
