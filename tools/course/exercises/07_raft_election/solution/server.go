package main

import "math/rand"

var (
	node      = NewNode()
	term      = 0
	vote      = ""                // the candidate voted for in this term
	role      = "follower"        // or "candidate", or "leader"
	voters    = map[string]bool{} // nodes that voted for this node in this term
	lastTimer = 0
	given     = 0 // ids generated in this term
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

// resetElectionTimer resets the election timer. When it expires, this node starts an election.
func resetElectionTimer() {
	lastTimer++
	number := lastTimer
	node.After(electionTimeout(), func() {
		if number == lastTimer {
			startElection()
		}
	})
}

// startElection starts an election in a new term.
func startElection() {
	if role == "leader" {
		return
	}
	term, vote, role, voters = term+1, node.ID, "candidate", map[string]bool{node.ID: true}
	resetElectionTimer() // the election may end without a winner
	for _, other := range others() {
		node.Call(other, Body{"type": "RequestVote", "term": term}, countVote)
	}
}

func requestVote(message Message) {
	body := message.Body
	observeTerm(body.Int("term"))
	granted := body.Int("term") == term && (vote == "" || vote == message.Src)
	if granted {
		vote = message.Src
		resetElectionTimer()
	}
	node.Reply(message, Body{"type": "voted", "term": term, "granted": granted})
}

func countVote(answer Message) {
	body := answer.Body
	observeTerm(body.Int("term"))
	if role != "candidate" || body.Int("term") != term || !body.Bool("granted") {
		return
	}
	voters[answer.Src] = true
	if len(voters) > len(node.IDs)/2 {
		role, given = "leader", 0
		heartbeat(term)
	}
}

// observeTerm becomes a follower in otherTerm if that term is later than the current term.
func observeTerm(otherTerm int) {
	if otherTerm > term {
		if role == "leader" {
			resetElectionTimer()
		}
		term, vote, role = otherTerm, "", "follower"
	}
}

func heartbeat(ofTerm int) {
	if role != "leader" || term != ofTerm {
		return
	}
	for _, other := range others() {
		node.Call(other, Body{"type": "AppendEntries", "term": term}, onReply)
	}
	node.After(0.05, func() { heartbeat(ofTerm) })
}

func onReply(answer Message) {
	observeTerm(answer.Body.Int("term"))
}

func appendEntries(message Message) {
	body := message.Body
	observeTerm(body.Int("term"))
	if body.Int("term") == term {
		role = "follower"
		resetElectionTimer()
	}
	node.Reply(message, Body{"type": "appended", "term": term})
}

// state lets the simulator draw this node's state and check Raft's properties on it.
func state() Body {
	return Body{"role": role, "term": term, "vote": vote}
}

func main() {
	node.On("generate", generate)
	node.On("RequestVote", requestVote)
	node.On("AppendEntries", appendEntries)
	node.OnStart(resetElectionTimer)
	node.Watch(state)
	node.Run()
}
