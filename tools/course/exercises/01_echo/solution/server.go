package main

var node = NewNode()

func echo(message Message) {
	node.Reply(message, Body{"type": "echo_ok", "echo": message.Body["echo"]})
}

func main() {
	node.On("echo", echo)
	node.Run()
}
