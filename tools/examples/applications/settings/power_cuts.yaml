# Cuts the power at each system call that changes the disk.
sim: 1
compose: compose.yaml
tests:
  parallel: [python3, -m, pytest]
  finally: [python3, -m, pytest]
faults: [{each: [crash], failpoints: [disk_change], times: 20}]
time: {run: 2s}
