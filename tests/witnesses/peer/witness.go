// A witness of one log (C2SP tlog-witness) that remembers in memory and prints each verdict.
//
// Two files of its folder change what it answers with 200: "strangers" is sent before the
// cosignature, and "fault" holds "forged" (it signs another body) or "missing" (it signs nothing).
package main

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

type witness struct {
	sync.Mutex
	log    note.Verifier
	signer cosigner
	offset int64 // of the test's clock, in seconds: a preloaded library does not reach a Go program
	folder string
	latest tlog.Tree
}

func serveWitness(args []string) {
	signer, key := readKey(args[1])
	http.Handle("/prefix/add-checkpoint", &witness{
		log:    verifierOf(args[2]),
		signer: cosigner{Signer: signer, hash: verifierOf(key.WitnessVkey).KeyHash()},
		offset: number(args[3]) - time.Now().Unix(),
		folder: args[4],
	})
	http.HandleFunc("/prefix/vkey", func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintln(w, key.WitnessVkey)
	})
	check(http.ListenAndServe("127.0.0.1:"+args[0], nil))
}

func (w *witness) ServeHTTP(out http.ResponseWriter, in *http.Request) {
	w.Lock()
	defer w.Unlock()
	text, err := io.ReadAll(in.Body)
	status, body := http.StatusBadRequest, ""
	if err == nil && in.Method == http.MethodPost {
		status, body = w.judge(string(text))
	}
	fmt.Println(status)
	if status == http.StatusConflict {
		out.Header().Set("Content-Type", "text/x.tlog.size")
	}
	out.WriteHeader(status)
	io.WriteString(out, body)
}

func (w *witness) judge(text string) (int, string) {
	head, checkpoint, _ := strings.Cut(text, "\n\n")
	lines := strings.Split(head, "\n")
	old, oldErr := parseSize(strings.TrimPrefix(lines[0], "old "))
	proof, proofErr := parseHashes(lines[1:])
	tree, treeErr := treeOf(checkpoint)
	signed, signatureErr := note.Open([]byte(checkpoint), note.VerifierList(w.log))
	switch {
	case !strings.HasPrefix(head, "old ") || oldErr != nil || proofErr != nil || treeErr != nil:
		return http.StatusBadRequest, ""
	case !strings.HasPrefix(checkpoint, w.log.Name()+"\n"):
		return http.StatusNotFound, ""
	case signatureErr != nil:
		return http.StatusForbidden, ""
	case old > tree.N || len(proof) > 63:
		return http.StatusBadRequest, ""
	case old != w.latest.N:
		return http.StatusConflict, fmt.Sprintln(w.latest.N)
	case old == 0 && len(proof) > 0,
		old > 0 && tlog.CheckTree(proof, tree.N, tree.Hash, old, w.latest.Hash) != nil:
		return http.StatusUnprocessableEntity, ""
	}
	w.latest = tree
	return http.StatusOK, w.setting("strangers") + w.cosign(signed.Text)
}

func (w *witness) cosign(body string) string {
	switch strings.TrimSpace(w.setting("fault")) {
	case "missing":
		return ""
	case "forged":
		body += "another line\n"
	}
	w.signer.seconds = uint64(time.Now().Unix() + w.offset)
	signed := must(note.Sign(&note.Note{Text: body}, w.signer))
	return strings.TrimPrefix(string(signed), body+"\n")
}

func (w *witness) setting(name string) string {
	content, _ := os.ReadFile(filepath.Join(w.folder, name))
	return string(content)
}
