package main

var node = NewNode()
var values = []int{} // all values this node has received

func topology(message Message) {
	node.Reply(message, Body{"type": "topology_ok"}) // the suggested topology may be ignored
}

func broadcast(message Message) {
	// TODO(1): store message.Body.Int("message")
	// TODO(2): send it to the other nodes; node.IDs lists all nodes, and node.ID is this node
	node.Reply(message, Body{"type": "broadcast_ok"})
}

func read(message Message) {
	node.Reply(message, Body{"type": "read_ok", "messages": values})
}

// TODO(3): a partition drops messages; resend the values that a node may have missed
// TODO(4): do not waste messages; README.md gives the limits

func main() {
	node.On("topology", topology)
	node.On("broadcast", broadcast)
	node.On("read", read)
	node.Watch(func() Body { return Body{"values": len(values)} }) // shown in diagrams
	node.Run()
}
