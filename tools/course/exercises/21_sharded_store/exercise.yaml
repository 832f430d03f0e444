title: 'Final project: a sharded store'
question: How does data move between groups of nodes while clients keep using it?
week: 12
continues: 9
checks:
  - name: routing
    about: every node passes requests on to the owner
    scenario: routing.yaml
    required: true
    hints:
      - In configuration 0, red owns all shards. Send the request to the nodes of red with call_group, and relay the response.
      - Only the leader responds, and its response may be lost. Repeat the request with node.after until you have a response.
  - name: hand-over
    about: after a move, the new owner serves the shard alone
    scenario: hand_over.yaml
    required: true
    points: 3
    hints:
      - Each leader asks the controller for the configuration after its current one, and appends it to the log.
      - When a group applies a configuration, it stops serving the shards that it loses. Its leader sends them to their new owners.
      - The new owner appends the shard to its log, and serves it once that entry is applied. Then it confirms the move.
  - name: one owner
    about: no two groups serve a shard at the same time
    scenario: one_owner.yaml
    points: 2
    hints:
      - Groups learn of a configuration at different times. The new owner must wait for the data, even if the shard is empty.
      - The old owner must stop serving a shard before it sends the first copy. Where would a later write end up?
      - A shard may arrive before its configuration. Do not confirm a shard that you have not stored.
  - name: series
    about: a group that has fallen behind goes through all configurations
    scenario: series.yaml
    points: 2
    hints:
      - A group that skips a configuration does not know which group is waiting for it, or where its shards come from.
      - Start configuration n + 1 only when all shards of configuration n have arrived and have left.
      - Two groups may swap shards. Neither may wait for the incoming shard before it sends the outgoing one.
  - name: independence
    about: a stuck move does not block other shards
    scenario: independence.yaml
    points: 2
    hints:
      - 'Keep a state for each shard rather than for the group: served, expected, or leaving.'
      - Send all leaving shards at once, and serve each incoming shard as soon as it is installed.
  - name: lost messages
    about: a move completes although its messages are lost
    scenario: lost_messages.yaml
    hints:
      - Keep a leaving shard, and send it again, until the new owner has confirmed it.
      - The new owner may be in a later configuration by now. It must still confirm a shard that it has installed earlier.
      - A request whose response is lost may have taken effect. Error 11 means that it has not.
  - name: late shards
    about: an old copy of a shard does not replace newer data
    scenario: late_shards.yaml
    points: 2
    hints:
      - A retry leaves several copies of a shard in the network. Install a shard only while you are waiting for it.
      - A shard can come to the same group twice. Label each copy with the number of the configuration that moves it.
  - name: late confirmation
    about: an old confirmation does not delete a shard
    scenario: late_confirmation.yaml
    hints:
      - Which move does the confirmation belong to? Label it with the number of its configuration, and compare that when you apply it.
  - name: exactly once
    about: a request takes effect once, even across a move
    scenario: exactly_once.yaml
    points: 2
    hints:
      - For each client, store the msg_id and the response of its latest request. Answer a duplicate with that response, and ignore older requests.
      - A duplicate may reach the next owner. The table of requests must move with the shard.
      - The operator's requests can be duplicated too.
  - name: restarts
    about: configurations and moves survive a crash of all nodes
    scenario: restarts.yaml
    hints:
      - A restarted node has only its Raft log. Is every change of your state a command in that log, also at the controller?
      - Which code resumes an unfinished move after a restart? A periodic timer that looks at the state needs no special case.
  - name: deletion
    about: the old owner deletes a shard after the move
    scenario: deletion.yaml
    hints:
      - When the new owner has confirmed a shard, append a command that deletes it.
      - The list `keys` in node.watch must have all keys that the node stores, and no others.
  - name: replicated
    about: groups of three move shards while their leaders crash
    scenario: replicated.yaml
    points: 2
    hints:
      - Any node of a group may be its leader, or may be down. Send to all of them, or try them in turn.
      - The next leader must be able to finish a move. It knows only the commands in the log.
  - name: old leader
    about: a leader without a majority confirms no shard and serves no read
    scenario: old_leader.yaml
    hints:
      - A leader can lose an entry that it has only appended. Confirm a shard when its entry is applied.
      - A leader may have been replaced without knowing it. Reads go through the log, as in exercise 8.
  - name: slow commit
    about: a command is checked when it is applied, not only when it is submitted
    scenario: slow_commit.yaml
    points: 2
    hints:
      - Other commands can be applied between submit and apply. Check ownership and configuration numbers when you apply a command.
  - name: stale replica
    about: a replica that has missed a write cannot erase it
    scenario: stale_replica.yaml
    hints:
      - A candidate needs the votes of a majority of its own group, and gets none from a node with a more recent log.
  - name: cost
    about: requests go straight to the owner
    scenario: cost.yaml
    hints:
      - Remember the configuration. Do not ask the controller for each request, or send the request to all groups.
      - Send a request when it arrives, rather than at the next tick of a timer.
  - name: search
    about: no violation under random moves, crashes and network faults
    fuzz: search.yaml
    seeds: 25
    points: 4
    hints:
      - Open the diagram, and follow the shard of the key in the report. Which group served it in which configuration?
      - If a move never completes, compare the configuration numbers of the groups. Which message is each group waiting for?
  - name: search with replicas
    about: the same with groups of three nodes
    fuzz: search_replicated.yaml
    seeds: 8
    points: 4
    hints:
      - All nodes of a group must reach the same state. Does anything change it outside the log, or does apply depend on the node's role or the time?
      - A node can lose and regain its leadership. Do its timers keep running?
