// Opens the signed note on stdin with the reference implementation, and prints its text.
//
// Usage: go run open_note.go VERIFIER_KEY < NOTE
package main

import (
	"fmt"
	"io"
	"log"
	"os"

	"golang.org/x/mod/sumdb/note"
)

func main() {
	verifier, err := note.NewVerifier(os.Args[1])
	check(err)
	signed, err := io.ReadAll(os.Stdin)
	check(err)
	opened, err := note.Open(signed, note.VerifierList(verifier))
	check(err)
	fmt.Print(opened.Text)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
