// A grow-only set that uses goroutines, timers, the clock, map order and unseeded random numbers.
package main

import (
	"bufio"
	"crypto/rand"
	"encoding/json"
	"math/big"
	"os"
	"sync"
	"time"
)

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

var (
	lock     sync.Mutex
	elements = map[any]bool{}
)

func below(count int) int64 {
	number, _ := rand.Int(rand.Reader, big.NewInt(int64(count)))
	return number.Int64()
}

// send adds the set to the body, as "value". The caller holds the lock.
func send(source, destination string, body map[string]any) {
	value := []any{}
	for element := range elements {
		value = append(value, element)
	}
	body["value"], body["wall"], body["nonce"] = value, time.Now().UnixNano(), below(1<<30)
	json.NewEncoder(os.Stdout).Encode(message{source, destination, body})
}

func gossip(me string, nodes []any) {
	for {
		time.Sleep(time.Duration(50+below(100)) * time.Millisecond)
		lock.Lock()
		send(me, nodes[below(len(nodes))].(string), map[string]any{"type": "gossip"})
		lock.Unlock()
	}
}

func handle(request message) {
	lock.Lock()
	defer lock.Unlock()
	kind := request.Body["type"].(string)
	switch kind {
	case "gossip":
		for _, element := range request.Body["value"].([]any) {
			elements[element] = true
		}
		return
	case "init":
		go gossip(request.Dest, request.Body["node_ids"].([]any))
	case "add":
		elements[request.Body["element"]] = true
	}
	send(request.Dest, request.Src, map[string]any{"type": kind + "_ok", "in_reply_to": request.Body["msg_id"]})
}

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var request message
		json.Unmarshal(lines.Bytes(), &request)
		go handle(request)
	}
}
