package main

var node = NewNode()

func generate(message Message) {
	// TODO(1): return an id that this node has not returned before
	// TODO(2): make it differ from the ids of all other nodes
	// TODO(3): make it differ from the ids this node returned before a restart
	node.Reply(message, Body{"type": "generate_ok", "id": 1})
}

func main() {
	node.On("generate", generate)
	node.Run()
}
