package cli

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"
)

type jsonObject = map[string]any

// fakePlatform is a fake of the platform's own portal-api, written from its documentation and never compared with the
// real server. It serves only the documented calls, in the platform's shapes, and shares no types with zae. It has no
// event streams, ETags, preconditions or idempotency keys.
type fakePlatform struct {
	mu        sync.Mutex
	mux       *http.ServeMux
	addons    map[string]*platformAddon
	addresses map[string]string
	// canned holds responses that scripts set, by path.
	canned map[string]http.HandlerFunc
	// charts holds the versions that scripts describe. Any other one installs cleanly.
	charts map[string]platformChart
	log    []string // "METHOD PATH[ BODY]"
	writes []string
	// strays are the writes and fields outside the platform's API, which the real server might ignore.
	strays []string
}

// platformChart describes a version of a chart.
type platformChart struct {
	// Digest is that of the archive that the registry serves for the version.
	Digest string
	// Plan has the fields that replace those of the default plan.
	Plan jsonObject
	// Failure is why the version cannot be applied.
	Failure string
}

type platformAddon struct {
	charts                               map[string]platformChart
	deployedDigest                       string
	name, ref, version, digest, deployed string
	values, secretRefs                   jsonObject
	suspended                            bool
	generation, observed                 int
}

const platformSchema = `{"type":"object","required":["password"],"properties":{"replicas":{"type":"integer"},
"password":{"type":"string","writeOnly":true},"key":{"type":"string","writeOnly":true,"x-zaentrum-generate":"random-hex-32"}}}`

func newFakePlatform() *fakePlatform {
	p := &fakePlatform{
		mux: http.NewServeMux(), addons: map[string]*platformAddon{}, addresses: map[string]string{}, canned: map[string]http.HandlerFunc{},
		charts: map[string]platformChart{"6.6.6": {Failure: "quota"}},
	}
	fixed := func(doc any) func(*http.Request, jsonObject) (int, any) {
		return func(*http.Request, jsonObject) (int, any) { return 200, doc }
	}
	p.handle("GET cli/discovery", "", fixed(jsonObject{"capabilityVersion": 1, "services": []any{}}))
	p.handle("GET me", "", fixed(jsonObject{"username": "ada", "roles": []string{"zaentrum-admin"}, "isAdmin": true, "adminRole": "zaentrum-admin"}))
	p.handle("GET addon-charts", "", fixed(jsonObject{"available": true}))
	p.handle("POST addon-charts", "name chart version digest values secretValues secretRefs", p.create)
	p.handle("GET addon-charts/{name}", "", p.get)
	p.handle("PATCH addon-charts/{name}", "chart version digest values secretValues secretRefs clearSecrets suspend", p.patch)
	p.handle("POST addon-charts/{name}/install", "", p.install)
	p.handle("DELETE addon-charts/{name}", "keepValues", p.remove)
	p.handle("GET addons", "", p.list)
	p.handle("POST addons", "proxyUrl dryRun space replaceAddress", p.register)
	p.handle("DELETE addons/{key}", "", p.unregister)
	p.mux.HandleFunc("/api/portal/apps/{key}/", func(w http.ResponseWriter, r *http.Request) { // an addon that echoes requests
		body, _ := io.ReadAll(r.Body)
		_, _ = fmt.Fprintf(w, "%s %s token=%t body=%s", r.Method, r.RequestURI, r.Header.Get("Authorization") != "", body)
	})
	return p
}

func (p *fakePlatform) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()
	body, _ := io.ReadAll(r.Body)
	r.Body = io.NopCloser(bytes.NewReader(body))
	p.log = append(p.log, describeRequest(r, body))
	if h := p.canned[r.URL.Path]; h != nil {
		h(w, r)
		return
	}
	if _, pattern := p.mux.Handler(r); pattern == "" && r.Method != http.MethodGet {
		p.strays = append(p.strays, r.Method+" "+r.URL.Path)
	}
	p.mux.ServeHTTP(w, r)
}

// handle registers a call and the fields that it knows. A string result is a plain-text error.
func (p *fakePlatform) handle(call, fields string, h func(*http.Request, jsonObject) (int, any)) {
	p.mux.HandleFunc(strings.Replace(call, " ", " /api/portal/", 1), func(w http.ResponseWriter, r *http.Request) {
		if call != "GET cli/discovery" && r.Header.Get("Authorization") != "Bearer "+fakeToken {
			http.Error(w, "invalid token", http.StatusUnauthorized)
			return
		}
		if name := r.PathValue("name"); name != "" && p.addons[name] == nil {
			http.Error(w, "no such addon", 404)
			return
		}
		var body jsonObject
		_ = json.NewDecoder(r.Body).Decode(&body)
		for _, field := range slices.AppendSeq(slices.Collect(maps.Keys(body)), maps.Keys(r.URL.Query())) {
			if !slices.Contains(strings.Fields(fields), field) {
				p.strays = append(p.strays, call+" "+field)
			}
		}
		if r.Method != http.MethodGet && body["dryRun"] != true {
			p.writes = append(p.writes, r.Method)
		}
		status, doc := h(r, body)
		if text, ok := doc.(string); ok {
			http.Error(w, text, status)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_ = json.NewEncoder(w).Encode(doc)
	})
}

func (p *fakePlatform) create(_ *http.Request, body jsonObject) (int, any) {
	name, _ := body["name"].(string)
	name = cmp.Or(name, path.Base(body["chart"].(string)))
	if p.addresses[name] != "" {
		return 409, jsonObject{"error": name + " is installed from an address"}
	}
	a := cmp.Or(p.addons[name], &platformAddon{name: name, charts: p.charts, secretRefs: jsonObject{}})
	p.addons[name], a.values, a.suspended = a, nil, true
	return a.write(body)
}

func (p *fakePlatform) patch(r *http.Request, body jsonObject) (int, any) {
	return p.addons[r.PathValue("name")].write(body)
}

func (p *fakePlatform) install(r *http.Request, _ jsonObject) (int, any) {
	a := p.addons[r.PathValue("name")]
	if a.observed != a.generation || a.phase() == "PlanFailed" {
		return 409, jsonObject{"message": "no installable plan"}
	}
	return a.write(jsonObject{"suspend": false})
}

// get reconciles after it responds, so that clients have to poll.
func (p *fakePlatform) get(r *http.Request, _ jsonObject) (int, any) {
	a := p.addons[r.PathValue("name")]
	doc := jsonObject{
		"name": a.name, "chart": a.chart(), "suspended": a.suspended, "generation": a.generation, "observedGeneration": a.observed,
		"values": a.values, "secretKeys": slices.Sorted(maps.Keys(a.secretRefs)), "secretRefs": a.secretRefs, "registered": a.deployed != "",
	}
	if a.observed > 0 {
		doc["phase"], doc["plan"] = a.phase(), a.plan()
	}
	if a.observed > 0 && a.phase() == "Failed" {
		doc["message"] = a.charts[a.version].Failure
	}
	if a.deployed != "" {
		doc["lastAppliedChart"] = jsonObject{"ref": a.ref, "version": a.deployed, "digest": a.deployedDigest}
		doc["components"] = []jsonObject{{"name": a.name, "kind": "Deployment", "ready": 1, "desired": 1}}
	}
	if a.observed = a.generation; a.phase() == "Ready" {
		a.deployed = a.version
		a.deployedDigest = a.plannedDigest()
	}
	return 200, doc
}

func (p *fakePlatform) remove(r *http.Request, _ jsonObject) (int, any) {
	delete(p.addons, r.PathValue("name"))
	return 200, jsonObject{
		"name": r.PathValue("name"), "resource": true, "keptValues": r.FormValue("keepValues") == "true", "removed": jsonObject{"tiles": 1, "rows": 0},
	}
}

func (p *fakePlatform) list(*http.Request, jsonObject) (int, any) {
	rows := []jsonObject{}
	for key, a := range p.addons {
		chart := a.chart()
		if a.deployed != "" {
			chart["lastApplied"] = jsonObject{"ref": a.ref, "version": a.deployed}
		}
		rows = append(rows, jsonObject{
			"key": key, "proxyUrl": "http://" + key, "tiles": 1, "slots": 0,
			"chart": chart, "phase": a.phase(), "suspended": a.suspended, "registered": a.deployed != "",
		})
	}
	for key, address := range p.addresses {
		rows = append(rows, jsonObject{"key": key, "proxyUrl": address, "version": "2.0", "tiles": 2, "slots": 1, "refreshAvailable": true})
	}
	return 200, rows
}

func (p *fakePlatform) register(_ *http.Request, body jsonObject) (int, any) {
	address, dryRun := body["proxyUrl"].(string), body["dryRun"] == true
	key := path.Base(address)
	doc := jsonObject{"key": key, "tiles": 2, "slots": 1, "commands": 0, "refresh": p.addresses[key] != "", "adopt": false, "dryRun": dryRun}
	if !dryRun {
		p.addresses[key] = address
	}
	return 200, doc
}

func (p *fakePlatform) unregister(r *http.Request, _ jsonObject) (int, any) {
	delete(p.addresses, r.PathValue("key"))
	return 200, jsonObject{"removed": jsonObject{"tiles": 2, "rows": 1, "space": ""}, "remainingWorkloads": []any{}}
}

func (a *platformAddon) write(body jsonObject) (int, any) {
	for key, field := range map[string]*string{"chart": &a.ref, "version": &a.version, "digest": &a.digest} {
		if value, ok := body[key].(string); ok && value != *field {
			*field, a.suspended = value, true
		}
	}
	if suspend, ok := body["suspend"].(bool); ok {
		a.suspended = suspend
	}
	if values, ok := body["values"]; ok {
		a.values, _ = values.(jsonObject)
	}
	a.generation++
	secrets, _ := body["secretValues"].(jsonObject)
	for key := range secrets {
		a.secretRefs[key] = jsonObject{"name": fmt.Sprintf("zaentrum-addon-%s-values-%d", a.name, a.generation), "key": key}
	}
	refs, _ := body["secretRefs"].(jsonObject)
	maps.Copy(a.secretRefs, refs)
	cleared, _ := body["clearSecrets"].([]any)
	for _, key := range cleared {
		delete(a.secretRefs, key.(string))
	}
	return 202, jsonObject{"name": a.name, "generation": a.generation, "observedGeneration": a.observed, "chart": a.chart()}
}

func (a *platformAddon) chart() jsonObject {
	return jsonObject{"ref": a.ref, "version": a.version, "digest": a.digest}
}

func (a *platformAddon) plannedDigest() string { return cmp.Or(a.digest, a.charts[a.version].Digest) }

func (a *platformAddon) phase() string {
	switch {
	case a.secretRefs["password"] == nil, a.charts[a.version].Plan["violations"] != nil:
		return "PlanFailed"
	case a.suspended:
		return "Planned"
	case a.charts[a.version].Failure != "":
		return "Failed"
	default:
		return "Ready"
	}
}

func (a *platformAddon) plan() jsonObject {
	plan := jsonObject{
		"chart": jsonObject{"name": a.name, "version": a.version, "digest": a.plannedDigest()}, "valuesSchema": platformSchema,
		"objects":   []jsonObject{{"kind": "Service", "name": a.name}, {"kind": "Deployment", "name": a.name}},
		"workloads": []jsonObject{{"kind": "Deployment", "name": a.name, "images": []string{"app:" + a.version}, "ports": []int{8080}}},
	}
	switch {
	case a.secretRefs["password"] == nil:
		plan["valuesErrors"] = []string{"at '': missing property 'password'"}
	case a.deployed == "":
		plan["changes"] = jsonObject{"added": []string{"Service/" + a.name, "Deployment/" + a.name}}
	case a.deployed != a.version:
		plan["changes"] = jsonObject{"images": []string{fmt.Sprintf("Deployment/%s: app:%s → app:%s", a.name, a.deployed, a.version)}}
	}
	maps.Copy(plan, a.charts[a.version].Plan)
	return plan
}
