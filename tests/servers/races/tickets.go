// A ticket server that reads and writes its counter in separate critical sections, unless FIXED is set.
package main

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"sync"
)

var (
	mutex, whole sync.Mutex
	last         int
	fixed        = os.Getenv("FIXED") != ""
)

func load() int {
	mutex.Lock()
	defer mutex.Unlock()
	return last
}

func store(value int) {
	mutex.Lock()
	defer mutex.Unlock()
	last = value
}

func nextTicket() int {
	if fixed {
		whole.Lock()
		defer whole.Unlock()
	}
	ticket := load() + 1
	store(ticket)
	return ticket
}

func main() {
	listener, err := net.Listen("tcp", ":7000")
	for err == nil {
		var peer net.Conn
		if peer, err = listener.Accept(); err == nil {
			go func() {
				for requests := bufio.NewScanner(peer); requests.Scan(); {
					fmt.Fprintf(peer, "ok %d\n", nextTicket())
				}
			}()
		}
	}
	panic(err)
}
