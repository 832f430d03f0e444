package main

var node = NewNode()

func echo(message Message) {
	// TODO(1): include message.Body["echo"] in the reply
	node.Reply(message, Body{"type": "echo_ok"})
}

func main() {
	node.On("echo", echo)
	node.Run()
}
