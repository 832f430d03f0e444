// A node library for Maelstrom's protocol. It reads messages from standard input and writes
// messages to standard output, one JSON object per line. It needs Go 1.19 or later.
//
//	var node = NewNode()
//
//	func main() {
//		node.On("echo", func(message Message) {
//			node.Reply(message, Body{"type": "echo_ok", "echo": message.Body["echo"]})
//		})
//		node.Run()
//	}
//
// Handlers run one at a time. A goroutine of your own uses node.Do to share their variables. Logs
// go to standard error: node.Log("...").

package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/maphash"
	"io"
	"math"
	"math/rand"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// Body is a JSON object. In a received body, integers have the type int, other numbers float64,
// lists []any and objects Body.
type Body map[string]any

// Int returns the integer field key. Like the next three methods, it panics if the field is
// missing or has another type.
func (body Body) Int(key string) int { return bodyField[int](body, key) }

// String returns the string field key.
func (body Body) String(key string) string { return bodyField[string](body, key) }

// Bool returns the boolean field key.
func (body Body) Bool(key string) bool { return bodyField[bool](body, key) }

// Decode stores the field key in the variable that target points to, such as a slice of structs.
func (body Body) Decode(key string, target any) {
	value, found := body[key]
	if !found {
		panic(fmt.Sprintf("the message has no field %q", key))
	}
	if err := json.Unmarshal(mustEncode(value), target); err != nil {
		panic(fmt.Sprintf("the field %q: %v", key, err))
	}
}

// UnmarshalJSON gives the values the types that are described above.
func (body *Body) UnmarshalJSON(text []byte) error {
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	var fields map[string]any
	err := decoder.Decode(&fields)
	*body = withPlainNumbers(fields).(Body)
	return err
}

// Message is a message between two nodes, or between a node and a client.
type Message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body Body   `json:"body"`
}

// Node is one node of the cluster. Any goroutine may send messages and set timers.
type Node struct {
	ID  string   // e.g. "n1"; set when the node is initialised
	IDs []string // all node ids, including this node's

	handlers    map[string]func(Message)
	starts      []func()
	watched     func() Body
	isSimulated bool
	epoch       time.Time
	timeNs      atomic.Pointer[int64] // the simulated time, if messages carry it
	handlerLock sync.Mutex            // held while a handler runs

	outputLock  sync.Mutex            // guards the rest
	callbacks   map[int]func(Message) // reply callbacks, by request msg_id
	lastNumber  int
	isStarted   bool
	reported    map[string]string // the JSON text of each watched value, except the log
	reportedLog []any
}

// NewNode returns a node without handlers. It also seeds math/rand, which before Go 1.20 gives
// every node the same numbers.
func NewNode() *Node {
	rand.Seed(int64(maphash.String(maphash.MakeSeed(), "seed")))
	_, isSimulated := os.LookupEnv("SIM_SEED")
	node := &Node{
		handlers:    map[string]func(Message){},
		isSimulated: isSimulated,
		epoch:       time.Now(),
		callbacks:   map[int]func(Message){},
		reported:    map[string]string{},
	}
	node.On("init", node.initialise)
	return node
}

// On registers the handler for a message type.
func (node *Node) On(messageType string, handler func(Message)) {
	node.handlers[messageType] = handler
}

// OnStart calls action once, after the node has been initialised and ID is set.
func (node *Node) OnStart(action func()) { node.starts = append(node.starts, action) }

// Send sends a message without waiting for a reply. It may be lost, delayed or reordered.
func (node *Node) Send(dest string, body Body) {
	node.write(append(mustEncode(Message{node.ID, dest, body}), '\n'))
}

// Reply sends body as the reply to request.
func (node *Node) Reply(request Message, body Body) {
	if number, found := request.Body["msg_id"]; found {
		body = body.with("in_reply_to", number)
	}
	node.Send(request.Src, body)
}

// Error sends an error: 11 unavailable, 20 no such key, 22 value mismatch, 30 conflict.
func (node *Node) Error(request Message, code int, text string) {
	node.Reply(request, Body{"type": "error", "code": code, "text": text})
}

// Call sends a request and calls then with the reply, which may never arrive.
func (node *Node) Call(dest string, body Body, then func(Message)) {
	node.outputLock.Lock()
	node.lastNumber++
	number := node.lastNumber
	node.callbacks[number] = then
	node.outputLock.Unlock()
	node.Send(dest, body.with("msg_id", number))
}

// After calls action once after the given number of seconds.
func (node *Node) After(seconds float64, action func()) {
	if node.isSimulated {
		timer := Body{"type": "sleep", "ms": int(math.Round(seconds * 1000))}
		node.Call("clock", timer, func(Message) { action() })
	} else {
		time.AfterFunc(time.Duration(seconds*float64(time.Second)), func() { node.Do(action) })
	}
}

// Now returns the seconds on this node's monotonic clock. Only differences are meaningful.
func (node *Node) Now() float64 {
	if simulated := node.timeNs.Load(); simulated != nil {
		return float64(*simulated) / 1e9
	}
	if atStart, err := strconv.ParseFloat(os.Getenv("SIM_TIME_NS"), 64); err == nil {
		return atStart / 1e9
	}
	return time.Since(node.epoch).Seconds()
}

// Watch shows the object that state returns in the simulator's diagrams. It is evaluated before
// each send and after each handler, so it must not take a lock that a sender holds. Raft's
// properties are checked on these keys: role, term, vote, log, commit, and snapshot_index (the
// index before the log). A log entry is [term, command] or an object with the key "term".
func (node *Node) Watch(state func() Body) { node.watched = state }

// Log writes a line to standard error.
func (node *Node) Log(words ...any) { fmt.Fprintln(os.Stderr, words...) }

// Do calls action while no handler is running. A handler must not call it.
func (node *Node) Do(action func()) { node.runLocked(action, nil) }

// Run handles messages until standard input ends.
func (node *Node) Run() {
	for input := json.NewDecoder(os.Stdin); ; {
		var envelope struct {
			Message
			TimeNs *int64 `json:"time_ns"`
		}
		if err := input.Decode(&envelope); err == io.EOF {
			return
		} else if err != nil {
			panic(err)
		}
		node.timeNs.Store(envelope.TimeNs)
		node.runLocked(func() { node.handle(envelope.Message) }, &envelope.Message)
	}
}

func (node *Node) runLocked(action func(), cause *Message) {
	node.handlerLock.Lock()
	defer node.handlerLock.Unlock()
	defer func() {
		if problem := recover(); problem != nil {
			node.exitWith(problem, cause)
		}
	}()
	action()
	node.write(nil)
}

func (node *Node) handle(message Message) {
	if _, isReply := message.Body["in_reply_to"]; isReply {
		number, _ := message.Body["in_reply_to"].(int)
		node.outputLock.Lock()
		then := node.callbacks[number]
		delete(node.callbacks, number)
		node.outputLock.Unlock()
		if then != nil {
			then(message)
		}
		return
	}
	messageType := message.Body.String("type")
	if handler := node.handlers[messageType]; handler != nil {
		handler(message)
	} else if _, isRequest := message.Body["msg_id"]; isRequest {
		node.Error(message, 10, "no handler for "+messageType)
	} else if node.isSimulated {
		node.Send("observer", Body{"type": "error", "code": 10, "text": "no handler for " + messageType})
	}
}

func (node *Node) initialise(message Message) {
	node.ID = message.Body.String("node_id")
	message.Body.Decode("node_ids", &node.IDs)
	node.outputLock.Lock()
	node.lastNumber += message.Body.Int("msg_id") - 1 // higher after each restart
	node.outputLock.Unlock()
	node.Reply(message, Body{"type": "init_ok"})
	for _, start := range node.starts {
		start()
	}
	node.outputLock.Lock()
	node.isStarted = true
	node.outputLock.Unlock()
}

// write writes line, preceded by a report of any change to the watched state.
func (node *Node) write(line []byte) {
	node.outputLock.Lock()
	defer node.outputLock.Unlock()
	if node.watched != nil && node.isStarted && node.isSimulated {
		if changes := node.changesOf(node.watched()); len(changes) > 0 {
			report := mustEncode(Message{node.ID, "observer", changes.with("type", "state")})
			line = append(append(report, '\n'), line...)
		}
	}
	if len(line) > 0 {
		os.Stdout.Write(line)
	}
}

// changesOf returns the parts of state that have changed since the last call.
func (node *Node) changesOf(state Body) Body {
	changes := Body{}
	for key, value := range state {
		if key == "log" {
			continue
		}
		if text := string(mustEncode(value)); text != node.reported[key] {
			node.reported[key], changes[key] = text, value
		}
	}
	if state["log"] == nil {
		return changes
	}
	entries := reflect.ValueOf(state["log"])
	log := make([]any, entries.Len())
	for i := range log {
		log[i] = entries.Index(i).Interface()
	}
	old := node.reportedLog
	if _, hasMoved := changes["snapshot_index"]; hasMoved {
		old = nil
	}
	same := 0
	for same < len(log) && same < len(old) && reflect.DeepEqual(log[same], old[same]) {
		same++
	}
	if old == nil || same < len(log) || same < len(old) {
		before := 0
		fmt.Sscan(node.reported["snapshot_index"], &before)
		changes["log_from"], changes["log"], node.reportedLog = before+same+1, log[same:], log
	}
	return changes
}

// exitWith prints the stack frames of a panic that are outside this library, and ends the program.
func (node *Node) exitWith(problem any, cause *Message) {
	_, library, _, _ := runtime.Caller(0)
	addresses := make([]uintptr, 64)
	frames := runtime.CallersFrames(addresses[:runtime.Callers(0, addresses)])
	for shown, hasMore := 0, true; hasMore && shown < 4; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		if strings.HasPrefix(frame.Function, "main.") && frame.File != library {
			name := strings.TrimPrefix(frame.Function, "main.")
			node.Log(fmt.Sprintf("%s:%d in %s", filepath.Base(frame.File), frame.Line, name))
			shown++
		}
	}
	node.Log("panic:", problem)
	if cause != nil && cause.Src != "clock" {
		text, _ := json.Marshal(cause.Body)
		node.Log("while handling", string(text), "from", cause.Src)
	}
	os.Exit(1)
}

// with returns a copy of body with one more field.
func (body Body) with(key string, value any) Body {
	extended := make(Body, len(body)+1)
	for name, each := range body {
		extended[name] = each
	}
	extended[key] = value
	return extended
}

func bodyField[T any](body Body, key string) T {
	value, found := body[key]
	if !found {
		panic(fmt.Sprintf("the message has no field %q", key))
	}
	typed, isTyped := value.(T)
	if !isTyped {
		panic(fmt.Sprintf("the field %q is %s, which is no %T", key, mustEncode(value), typed))
	}
	return typed
}

func withPlainNumbers(value any) any {
	switch value := value.(type) {
	case json.Number:
		if integer, err := value.Int64(); err == nil {
			return int(integer)
		}
		number, _ := value.Float64()
		return number
	case []any:
		for i := range value {
			value[i] = withPlainNumbers(value[i])
		}
	case map[string]any:
		for key := range value {
			value[key] = withPlainNumbers(value[key])
		}
		return Body(value)
	}
	return value
}

func mustEncode(value any) []byte {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return text
}
