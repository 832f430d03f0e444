package main

var node = NewNode()

func add(message Message) {
	// TODO(1): add message.Body.Int("delta") to this node's count
	// TODO(5): delta may be negative
	node.Reply(message, Body{"type": "add_ok"})
}

func read(message Message) {
	node.Reply(message, Body{"type": "read_ok", "value": 0})
}

// TODO(2): send the count to the other nodes; node.IDs lists all nodes, and node.ID is this node
// TODO(3): count each addition once, even if messages are duplicated or late
// TODO(4): recover from lost messages

func main() {
	node.On("add", add)
	node.On("read", read)
	node.Run()
}
