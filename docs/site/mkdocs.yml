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
      - guide/01_first_run.md
      - guide/02_scripts.md
      - guide/08_shrinking_and_regressions.md
      - guide/09_your_own_protocol.md
      - guide/28_build_a_service_on_raft.md
      - guide/52_run_on_real_machines.md
      - gallery.md
  - How-to guides:
      - guide/25_test_your_own_server.md
      - guide/26_test_an_existing_library.md
      - guide/45_test_a_retry_policy.md
      - guide/06_checking_histories.md
      - guide/07_workloads_and_sessions.md
      - guide/10_external_programs.md
      - guide/12_record_a_real_system.md
      - guide/24_results_from_real_systems.md
      - guide/14_search_strategies.md
      - guide/27_fuzzing.md
      - guide/35_web_interface.md
      - guide/23_gray_failures.md
      - guide/46_open_loop_load.md
      - reference/ci.md
      - guide/13_teach_a_course.md
  - Protocols:
      - reference/protocols.md
      - guide/16_raft_extensions.md
      - guide/15_paxos.md
      - guide/20_zookeeper.md
      - guide/34_chubby.md
      - guide/29_etcd.md
      - guide/37_kubernetes.md
      - guide/18_primary_backup.md
      - guide/05_quorums.md
      - guide/21_gossip.md
      - guide/36_gfs.md
      - guide/43_hbase.md
      - guide/40_cassandra.md
      - guide/03_two_phase_commit.md
      - guide/19_atomic_commit.md
      - guide/48_sagas.md
      - guide/17_isolation.md
      - guide/30_sharded_store.md
      - guide/50_partitioning.md
      - guide/31_spanner.md
      - guide/32_calvin.md
      - guide/33_kafka.md
      - guide/22_consumer_groups.md
      - guide/47_messaging.md
      - guide/38_mapreduce_and_spark.md
      - guide/39_flink.md
      - guide/49_data_synchronisation.md
      - guide/41_pbft.md
      - guide/44_nakamoto.md
      - guide/42_corda.md
      - guide/04_snapshots.md
      - guide/11_leases.md
      - guide/51_rolling_upgrades.md
  - Reference:
      - reference/scenario.md
      - Command line: reference/sim.md
      - reference/load.md
      - reference/operations.md
      - reference/watches.md
      - reference/service_checkers.md
      - reference/sagas.md
      - reference/services.md
      - reference/atlas.md
      - reference/exports.md
      - reference/library.md
      - reference/runtime.md
      - design/glossary.md
      - C++ API: api/index.html
  - Design:
      - design/architecture.md
      - design/determinism.md
      - design/crashes.md
      - design/composition.md
      - design/unmodified_programs.md
      - design/durability.md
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
