package main

var node = NewNode()
var values = []int{} // all values this node has received
var isKnown = map[int]bool{}
var own = []int{}            // the values from this node's clients
var acked = map[string]int{} // for each peer: how many of them it has acknowledged

// store adds a value, and reports whether it is new.
func store(value int) bool {
	if isKnown[value] {
		return false
	}
	isKnown[value] = true
	values = append(values, value)
	return true
}

func topology(message Message) {
	node.Reply(message, Body{"type": "topology_ok"}) // the suggested topology may be ignored
}

func broadcast(message Message) {
	if value := message.Body.Int("message"); store(value) {
		own = append(own, value)
	}
	node.Reply(message, Body{"type": "broadcast_ok"})
}

func read(message Message) {
	node.Reply(message, Body{"type": "read_ok", "messages": values})
}

func onValues(message Message) {
	var received []int
	message.Body.Decode("values", &received)
	for _, value := range received {
		store(value)
	}
	node.Reply(message, Body{"type": "tell_ok"})
}

func sendPending() {
	for _, other := range node.IDs {
		if other != node.ID && acked[other] < len(own) {
			sendValues(other)
		}
	}
	node.After(1, sendPending)
}

func sendValues(other string) {
	count := len(own)
	node.Call(other, Body{"type": "tell", "values": own[acked[other]:]}, func(Message) {
		if count > acked[other] {
			acked[other] = count
		}
	})
}

func main() {
	node.On("topology", topology)
	node.On("broadcast", broadcast)
	node.On("read", read)
	node.On("tell", onValues)
	node.OnStart(sendPending)
	node.Watch(func() Body { return Body{"values": len(values)} }) // shown in diagrams
	node.Run()
}
