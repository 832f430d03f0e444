package main

import "math/rand"

// Entry is an entry of the log.
type Entry struct {
	Term    int  `json:"term"`
	Request Body `json:"request"`
}

var (
	node      = NewNode()
	term      = 0
	vote      = ""                // the candidate voted for in this term
	role      = "follower"        // or "candidate", or "leader"
	voters    = map[string]bool{} // nodes that voted for this node in this term
	lastTimer = 0

	log         = []Entry{{}} // entry 0 is a sentinel shared by all nodes
	commitIndex = 0           // entries up to this index are committed and applied
	values      = map[int]int{}
)

// execute executes a client request and returns the response.
func execute(body Body) Body {
	key := body.Int("key")
	if body["type"] == "write" {
		values[key] = body.Int("value")
		return Body{"type": "write_ok"}
	}
	value, found := values[key]
	if !found {
		return Body{"type": "error", "code": 20, "text": "no such key"}
	}
	if body["type"] == "read" {
		return Body{"type": "read_ok", "value": value}
	}
	if value != body["from"] {
		return Body{"type": "error", "code": 22, "text": "another value"}
	}
	values[key] = body.Int("to")
	return Body{"type": "cas_ok"}
}

func serve(message Message) {
	if role != "leader" {
		node.Error(message, 11, "try another node")
		return
	}
	// TODO(1): append the request to the log and replicate it; the other nodes apply it too
	// TODO(2): apply it and reply once a majority has stored it
	node.Reply(message, execute(message.Body))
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
	// TODO(4): reject a candidate whose log is less up to date than this node's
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
		role = "leader"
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
		sendEntries(other)
	}
	node.After(0.05, func() { heartbeat(ofTerm) })
}

func sendEntries(other string) {
	// TODO(1): send entries and the commit index
	// TODO(3): identify the preceding entry. A node that lacks it rejects and needs earlier entries
	node.Call(other, Body{"type": "AppendEntries", "term": term}, onReply)
}

func onReply(answer Message) {
	observeTerm(answer.Body.Int("term"))
	// TODO(2): track which entries each node has
	// TODO(5): do not commit an entry from an earlier term by counting replicas
}

func appendEntries(message Message) {
	body := message.Body
	observeTerm(body.Int("term"))
	if body.Int("term") == term {
		role = "follower"
		resetElectionTimer()
		// TODO(1): store the entries in the log, and apply the committed entries.
		// body.Decode("entries", &entries) fills a variable of the type []Entry
		// TODO(3): store each at its index, replacing any conflicting entry from another leader
	}
	node.Reply(message, Body{"type": "appended", "term": term})
}

// state lets the simulator draw this node's state and check Raft's properties on it.
func state() Body {
	return Body{"role": role, "term": term, "vote": vote, "log": log[1:], "commit": commitIndex}
}

func main() {
	node.On("read", serve)
	node.On("write", serve)
	node.On("cas", serve)
	node.On("RequestVote", requestVote)
	node.On("AppendEntries", appendEntries)
	node.OnStart(resetElectionTimer)
	node.Watch(state)
	node.Run()
}
