// moving HOSTS: a client of the first host, which is killed after the line "ready". It goes on when it is sent a line.
package main

import (
	"bufio"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/samuel/go-zookeeper/zk"
)

func main() {
	client := clientOfFirst(strings.Split(os.Args[1], ","))
	defer client.Close()
	session := client.SessionID()
	_, err := client.Create("/go", []byte("before"), zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
	check(err)
	fmt.Println("ready")

	bufio.NewScanner(os.Stdin).Scan()
	data, stat, err := client.Get("/go")
	for err != nil && err != zk.ErrNoNode && err != zk.ErrSessionExpired {
		data, stat, err = client.Get("/go")
	}
	check(err)
	if string(data) != "before" || stat.EphemeralOwner != session || client.SessionID() != session {
		log.Fatalf("session %x became %x and read %q with %+v", session, client.SessionID(), data, stat)
	}
	fmt.Println("served")
}

// The library picks a random host, so this connects until that is the first one.
func clientOfFirst(hosts []string) *zk.Conn {
	for {
		client, _, err := zk.Connect(hosts, 30*time.Second)
		check(err)
		if _, _, err = client.Exists("/"); err == nil && client.Server() == hosts[0] {
			return client
		}
		client.Close()
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
