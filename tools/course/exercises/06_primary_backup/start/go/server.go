package main

const primary, backup, witness = "n1", "n2", "n3"

var node = NewNode()
var values = map[int]int{}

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
	// TODO(1): only one node serves. The others reply: node.Error(message, 11, "try another node")
	answer := execute(message.Body)
	// TODO(3): reply only after the backup has the state that the reply reflects
	node.Reply(message, answer)
}

func heartbeat() {
	// TODO(2): the backup takes over after half a second without a message from the primary
	// TODO(4): it must ask the witness first. So must a primary whose backup is silent
	node.After(0.1, heartbeat)
}

func main() {
	node.On("read", serve)
	node.On("write", serve)
	node.On("cas", serve)
	node.OnStart(heartbeat)
	node.Watch(func() Body { return Body{"values": values} }) // shown in diagrams
	node.Run()
}
