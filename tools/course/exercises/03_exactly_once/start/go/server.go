package main

var node = NewNode()
var total = 0 // used only on the keeper

func keeper() string {
	return node.IDs[len(node.IDs)-1] // has no clients
}

func add(message Message) {
	// TODO(1): forward the addition to the keeper, and reply to the client once it is counted
	// TODO(2): the network may lose messages: retry until the keeper replies
	node.Reply(message, Body{"type": "add_ok"})
}

func count(message Message) {
	// TODO(3): the same addition may arrive more than once, and late
	total += message.Body.Int("delta")
	node.Reply(message, Body{"type": "count_ok"})
}

func read(message Message) {
	node.Call(keeper(), Body{"type": "total"}, func(answer Message) {
		node.Reply(message, Body{"type": "read_ok", "value": answer.Body["total"]})
	})
}

func sendTotal(message Message) {
	node.Reply(message, Body{"type": "total_ok", "total": total})
}

func main() {
	node.On("add", add)
	node.On("count", count)
	node.On("read", read)
	node.On("total", sendTotal)
	node.Watch(func() Body { // shown in diagrams
		if node.ID != keeper() {
			return nil
		}
		return Body{"total": total}
	})
	node.Run()
}
