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
	nextIndex   = map[string]int{}  // for each peer: the next entry to send
	matchIndex  = map[string]int{}  // for each peer: the last entry that it is known to have
	waiting     = map[int]Message{} // the requests that this leader has appended, by index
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
	log = append(log, Entry{term, message.Body})
	waiting[len(log)-1] = message
	for _, other := range others() {
		sendEntries(other)
	}
}

// commit applies the entries up to index, and replies to their clients.
func commit(index int) {
	for commitIndex < index {
		commitIndex++
		answer := execute(log[commitIndex].Request)
		if request, found := waiting[commitIndex]; found {
			delete(waiting, commitIndex)
			node.Reply(request, answer)
		}
	}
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
		node.Call(other, Body{"type": "RequestVote", "term": term,
			"last_log_index": len(log) - 1, "last_log_term": log[len(log)-1].Term}, countVote)
	}
}

func requestVote(message Message) {
	body := message.Body
	observeTerm(body.Int("term"))
	lastTerm := log[len(log)-1].Term
	isUpToDate := body.Int("last_log_term") > lastTerm ||
		body.Int("last_log_term") == lastTerm && body.Int("last_log_index") >= len(log)-1
	granted := body.Int("term") == term && (vote == "" || vote == message.Src) && isUpToDate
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
		for _, other := range others() {
			nextIndex[other], matchIndex[other] = len(log), 0
		}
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
		waiting = map[int]Message{} // another leader may overwrite their entries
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
	ofTerm, previous, last := term, nextIndex[other]-1, len(log)-1
	request := Body{"type": "AppendEntries", "term": term, "prev_log_index": previous,
		"prev_log_term": log[previous].Term, "entries": log[previous+1:], "leader_commit": commitIndex}
	node.Call(other, request, func(answer Message) {
		observeTerm(answer.Body.Int("term"))
		if role != "leader" || term != ofTerm {
			return
		}
		if answer.Body.Bool("success") {
			onStored(other, last)
		} else if nextIndex[other] == previous+1 {
			nextIndex[other] = answer.Body.Int("commit") + 1 // committed entries certainly match
			sendEntries(other)
		}
	})
}

// onStored notes that other has the entries up to index.
func onStored(other string, index int) {
	if index <= matchIndex[other] {
		return
	}
	nextIndex[other], matchIndex[other] = index+1, index
	for ; index > commitIndex && log[index].Term == term; index-- {
		copies := 1
		for _, matched := range matchIndex {
			if matched >= index {
				copies++
			}
		}
		if copies > len(node.IDs)/2 {
			commit(index)
		}
	}
}

func appendEntries(message Message) {
	body := message.Body
	observeTerm(body.Int("term"))
	success := false
	if body.Int("term") == term {
		role = "follower"
		resetElectionTimer()
		success = store(body)
	}
	node.Reply(message, Body{"type": "appended", "term": term, "success": success, "commit": commitIndex})
}

// store adds the leader's entries to the log. It returns false if the preceding entry is missing.
func store(body Body) bool {
	index := body.Int("prev_log_index")
	if index >= len(log) || log[index].Term != body.Int("prev_log_term") {
		return false
	}
	var entries []Entry
	body.Decode("entries", &entries)
	for _, entry := range entries {
		index++
		if index == len(log) || log[index].Term != entry.Term {
			log = append(log[:index], entry)
		}
	}
	if body.Int("leader_commit") < index {
		index = body.Int("leader_commit")
	}
	commit(index)
	return true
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
