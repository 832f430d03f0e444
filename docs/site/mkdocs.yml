# The documentation site. docs/site/build copies this file and the pages to build/docs/ and builds there.
site_name: Ordeal
site_description: Deterministic simulation testing and consistency checking for distributed systems
docs_dir: source
site_dir: site
use_directory_urls: false
theme:
  name: material
  font: false
  features: [navigation.tabs, navigation.top, search.highlight]
extra_css: [site.css]
markdown_extensions:
  - tables
  - fenced_code
  - codehilite: {guess_lang: false}
  - toc: {permalink: true}
nav:
  - Home: index.md
  - Tutorial:
      - tutorial/first_run.md
      - tutorial/scripts.md
      - tutorial/shrinking_and_regressions.md
      - tutorial/your_own_protocol.md
      - tutorial/build_a_service_on_raft.md
      - tutorial/run_on_real_machines.md
      - gallery.md
  - How-to guides:
      - how_to/test_your_application.md
      - how_to/test_your_own_server.md
      - how_to/test_an_existing_library.md
      - how_to/test_a_retry_policy.md
      - how_to/checking_histories.md
      - how_to/workloads_and_sessions.md
      - how_to/external_programs.md
      - how_to/record_a_real_system.md
      - how_to/results_from_real_systems.md
      - how_to/search_strategies.md
      - how_to/fuzzing.md
      - how_to/bugs_found.md
      - how_to/debug_a_failure.md
      - how_to/web_interface.md
      - how_to/gray_failures.md
      - how_to/open_loop_load.md
      - how_to/ci.md
      - how_to/teach_a_course.md
  - Protocols:
      - reference/protocols.md
      - protocols/raft_extensions.md
      - protocols/paxos.md
      - protocols/viewstamped.md
      - protocols/epaxos.md
      - protocols/zookeeper.md
      - protocols/chubby.md
      - protocols/etcd.md
      - protocols/kubernetes.md
      - protocols/primary_backup.md
      - protocols/quorums.md
      - protocols/gossip.md
      - protocols/gfs.md
      - protocols/hbase.md
      - protocols/cassandra.md
      - protocols/two_phase_commit.md
      - protocols/atomic_commit.md
      - protocols/sagas.md
      - protocols/isolation.md
      - protocols/sharded_store.md
      - protocols/partitioning.md
      - protocols/spanner.md
      - protocols/calvin.md
      - protocols/kafka.md
      - protocols/consumer_groups.md
      - protocols/messaging.md
      - protocols/mapreduce_and_spark.md
      - protocols/flink.md
      - protocols/data_synchronisation.md
      - protocols/pbft.md
      - protocols/nakamoto.md
      - protocols/corda.md
      - protocols/snapshots.md
      - protocols/leases.md
      - protocols/rolling_upgrades.md
  - Reference:
      - reference/scenario.md
      - reference/applications.md
      - reference/scenario_keys.md
      - Command line: reference/sim.md
      - reference/load.md
      - reference/operations.md
      - reference/watches.md
      - reference/leases.md
      - reference/service_checkers.md
      - reference/sagas.md
      - reference/services.md
      - reference/atlas.md
      - reference/exports.md
      - reference/library.md
      - reference/runtime.md
      - reference/compatibility.md
      - design/glossary.md
      - C++ API: api/index.html
  - Design:
      - design/architecture.md
      - design/modules.md
      - design/determinism.md
      - design/crashes.md
      - design/composition.md
      - design/backends.md
      - design/unmodified_programs.md
      - design/snapshots.md
      - design/applications.md
      - design/thread_pauses.md
      - design/durability.md
      - design/files.md
      - design/runtime.md
      - design/storage.md
      - design/scripts.md
      - design/triggered_faults.md
      - design/shrinking.md
      - design/protocols.md
      - design/checkers.md
      - design/streaming.md
      - design/transactions.md
      - design/workloads_and_sessions.md
      - design/certificates.md
      - design/testing.md
      - design/performance.md
      - contributing.md
      - changelog.md
