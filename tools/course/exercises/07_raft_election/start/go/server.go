package main

import "math/rand"

var (
	node  = NewNode()
	term  = 0
	vote  = ""         // the candidate voted for in this term
	role  = "follower" // or "candidate", or "leader"
	given = 0          // ids generated in this term
)

func generate(message Message) {
	if role != "leader" {
		node.Error(message, 11, "try another node")
		return
	}
	given++
	node.Reply(message, Body{"type": "generate_ok", "id": term*1_000_000 + given})
}

func others() []string {
	var ids []string
	for _, other := range node.IDs {
		if other != node.ID {
			ids = append(ids, other)
		}
	}
	return ids
}

// electionTimeout returns a random election timeout, in seconds.
func electionTimeout() float64 {
	return 0.15 + 0.15*rand.Float64()
}

// startElection starts an election in a new term.
func startElection() {
	term, role = term+1, "candidate"
	for _, other := range others() {
		node.Call(other, Body{"type": "RequestVote", "term": term}, countVote)
	}
}

func requestVote(message Message) {
	// TODO(1): grant the vote
	// TODO(3): grant at most one vote per term
	node.Reply(message, Body{"type": "voted", "granted": false})
}

func countVote(answer Message) {
	// TODO(1): become leader on receiving votes from a majority
	// TODO(3): if no candidate wins, repeat the election
	// TODO(4): check that this reply belongs to the current term
}

func appendEntries(message Message) {
	// TODO(2): the leader sends this every 0.05 seconds; the receiver does not start an election
	// TODO(4): unless the sender is a stale leader, which must learn of the new term
	node.Reply(message, Body{"type": "appended"})
}

// state lets the simulator draw this node's state and check Raft's properties on it.
func state() Body {
	return Body{"role": role, "term": term, "vote": vote}
}

func main() {
	node.On("generate", generate)
	node.On("RequestVote", requestVote)
	node.On("AppendEntries", appendEntries)
	node.OnStart(func() { node.After(electionTimeout(), startElection) })
	node.Watch(state)
	node.Run()
}
