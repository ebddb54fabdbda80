package e2e

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// liveState is what the cluster and the proxy show of each part of an addon.
type liveState struct{ version, level, token, database, access, key, volume string }

// The addon has two revisions that differ in every part that a revision has. Its key and volume are "same" or "new".
var (
	revisionOne = liveState{"1.0.0", "one", "first-token", "alpha", "401", "same", "same"}
	revisionTwo = liveState{"1.1.0", "two", "second-token", "beta", "200", "same", "same"}
)

// carriedParts lists the parts of an addon. A plan that changes one must match its pattern, with the new value for NEW.
// A plan that only lists the part as an input does not.
var carriedParts = []struct {
	specField string
	value     func(liveState) string
	pattern   string
}{
	{"chart", func(s liveState) string { return s.version }, `(app:|→ )NEW`},
	{"values", func(s liveState) string { return s.level }, `level ("two" → )?"NEW"|"new":"\\"NEW\\""[^}]*\[level\]|not set now: level`},
	{"valuesFrom", func(s liveState) string { return s.token }, `[dD]ata\.token|token secret set now|secret token is not used`},
	{"valuesFrom", func(s liveState) string { return s.database }, `postgres/beta (to postgres/NEW|is not used)`},
	{"route", func(s liveState) string { return s.access }, probedPath + ` → none|access differs from the removed addon's`},
	{"", func(s liveState) string { return s.key }, `generates key`},
	{"", func(s liveState) string { return s.volume }, `add PersistentVolumeClaim`},
}

// notCarried lists the fields of the spec that decide nothing about what is deployed.
var notCarried = []string{"suspend", "revisionHistoryLimit", "temporary"}

type carryOverCase struct {
	name string
	// removal is the query of a DELETE that precedes the operation.
	removal string
	// cli are the arguments after zae addon, with NAME and CHART. page returns the plan. Either may be empty.
	cli  string
	page func(*carried) string
	// fails is set if the change is undone.
	fails bool
	want  liveState
	// Both clients must show each text in the plan, and none of absent.
	shown, absent []string
}

func rollBackOnPage(keepSecrets bool) func(*carried) string {
	return func(c *carried) string {
		rollback := c.send("GET", c.path()+"/rollback", nil)
		if keepSecrets {
			rollback, _ = rollback["keepSecrets"].(object)
		}
		patch, ok := rollback["patch"].(object)
		if !ok {
			c.Fatal("the server offers no such rollback")
		}
		return c.submit("patch", patch, nil, nil)
	}
}

func addOnPage(fields func(*carried) object, inherit object) func(*carried) string {
	return func(c *carried) string { return c.submit("create", c.create(fields(c)), inherit, nil) }
}

func noFields(*carried) object { return nil }

var inheritAll = object{"version": true, "values": true, "secrets": true, "route": true}

const (
	setEveryPart      = " --version 1.2.0 --set-secret token=env:TOKEN --bind database=postgres/NAME-alpha --public-path="
	widerThanRevision = "wider than revision 1"
	switchesDatabase  = "database switches from postgres/beta to postgres/alpha"
)

// A restore needs a node, so the backup tests and TestIntersect_WidensNoField cover that row of the table.
var carryOverCases = []carryOverCase{{
	name: "upgrade",
	cli:  "upgrade NAME --version 1.2.0",
	page: func(c *carried) string {
		return c.submit("patch", object{"version": "1.2.0"}, object{"route": true}, nil)
	},
	want:   liveState{"1.2.0", "two", "second-token", "beta", "200", "same", "same"},
	absent: []string{"Data at risk", "Earlier secret", "Wider access"},
}, {
	name: "upgrade that names every part",
	cli:  "upgrade NAME --set level=three" + setEveryPart,
	page: func(c *carried) string {
		return c.submit("patch", c.inputs("1.2.0", "three", "third-token", "alpha"), nil, nil)
	},
	want:  liveState{"1.2.0", "three", "third-token", "alpha", "401", "same", "same"},
	shown: []string{"Data at risk", switchesDatabase},
}, {
	name: "add of an existing addon",
	cli:  "add CHART --version 1.2.0",
	page: addOnPage(func(*carried) object { return object{"version": "1.2.0"} }, inheritAll),
	want: liveState{"1.2.0", "default", "second-token", "beta", "200", "same", "same"},
}, {
	name: "rollback that restores the secrets",
	cli:  "rollback NAME --keep-secrets=false",
	page: rollBackOnPage(false),
	want: liveState{revisionOne.version, revisionOne.level, revisionOne.token, revisionOne.database, "200", "same", "same"},
	shown: []string{
		"Earlier secret", "restores the secret token", "restores the binding of database to postgres/alpha",
		"Data at risk", switchesDatabase, "Wider access", widerThanRevision,
	},
}, {
	name:   "rollback that keeps the secrets",
	cli:    "rollback NAME --keep-secrets --no-delete-data",
	page:   rollBackOnPage(true),
	want:   liveState{revisionOne.version, revisionOne.level, revisionTwo.token, revisionTwo.database, "200", "same", "same"},
	shown:  []string{"Wider access", widerThanRevision},
	absent: []string{"Data at risk", "Earlier secret"},
}, {
	name:   "rollback",
	cli:    "rollback NAME",
	want:   liveState{revisionOne.version, revisionOne.level, revisionTwo.token, revisionTwo.database, "200", "same", "same"},
	absent: []string{"Data at risk", "Earlier secret"},
}, {
	name: "failed atomic change",
	cli:  "upgrade NAME --atomic --set level=broken" + setEveryPart,
	page: func(c *carried) string {
		return c.submit("patch", c.inputs("1.2.0", "broken", "third-token", "alpha"), nil, object{"atomic": object{}})
	},
	fails: true,
	want:  revisionTwo,
}, {
	name:    "add on kept data",
	removal: "keepData=true",
	cli:     "add CHART",
	page:    addOnPage(noFields, inheritAll),
	want:    revisionTwo,
	shown:   []string{"uses the kept secret token", "uses the kept binding of database to postgres/beta", "inherits the removed addon's access"},
}, {
	name:    "add on kept values",
	removal: "keepValues=true",
	cli:     "add CHART",
	page:    addOnPage(noFields, inheritAll),
	want:    liveState{"1.1.0", "two", "second-token", "beta", "200", "same", "new"},
}, {
	name:    "add on kept data that names every part",
	removal: "keepData=true",
	cli:     "add CHART --set level=three" + setEveryPart,
	page:    addOnPage(func(c *carried) object { return c.inputs("1.2.0", "three", "third-token", "alpha") }, object{"values": true, "secrets": true}),
	want:    liveState{"1.2.0", "three", "third-token", "alpha", "401", "same", "same"},
	shown:   []string{"Data at risk", switchesDatabase},
}, {
	name:    "add on kept data that unsets a secret",
	removal: "keepData=true",
	cli:     "add CHART --unset token --no-delete-data",
	want:    liveState{"1.1.0", "two", "none", "beta", "200", "same", "same"},
	shown:   []string{"the kept secret token is not used"},
}, {
	name:    "add on kept data that resets the inputs",
	removal: "keepData=true",
	cli:     "add CHART --reset-values",
	page:    addOnPage(noFields, object{"version": true, "route": true}), // a POST without secretRefs
	want:    liveState{"1.1.0", "default", "none", "none", "200", "same", "same"},
	shown:   []string{"Missing secret", "the kept secret token is not used", "the kept binding of database to postgres/beta is not used"},
}}

// TestCarryOver checks the table in docs/reference/kept-data.md: every operation against every part of an addon.
func TestCarryOver(t *testing.T) {
	h := newHarnessWith(t, options{apps: true, services: true})
	h.checkSpecIsCarried()
	h.startServices()
	for _, name := range []string{revisionOne.database, revisionTwo.database} {
		h.kubectl("create", "secret", "generic", name, "--from-literal=uri=postgresql://app:not-a-real-password@127.0.0.1:1/"+name)
	}
	var running sync.WaitGroup
	limit := make(chan struct{}, 8)
	for i, tc := range carryOverCases {
		for _, client := range []string{"cli", "page"} {
			if client == "page" && tc.page == nil {
				continue
			}
			running.Go(func() {
				limit <- struct{}{}
				defer func() { <-limit }()
				t.Run(tc.name+"/"+client, func(t *testing.T) {
					own := &harness{T: t, Stack: h.Stack, ctx: h.ctx, chartPrefix: h.chartPrefix}
					tc.run(own.newCarried(fmt.Sprintf("%s-%c", client, 'a'+i)), client)
				})
			})
		}
	}
	running.Go(func() {
		t.Run("refusals", func(t *testing.T) {
			own := &harness{T: t, Stack: h.Stack, ctx: h.ctx, chartPrefix: h.chartPrefix}
			own.newCarried("guarded").checkRefusals()
		})
	})
	running.Wait()
}

func (h *harness) checkSpecIsCarried() {
	schema := h.kubectl("get", "crd", "zaentrumaddons.zaentrum.io", "-o", "jsonpath={.spec.versions[0].schema.openAPIV3Schema.properties.spec.properties}")
	var fields object
	h.must(json.Unmarshal([]byte(schema), &fields))
	for _, part := range carriedParts {
		delete(fields, part.specField)
	}
	for field := range fields {
		if !slices.Contains(notCarried, field) {
			h.Errorf("decide in package carryover what each operation does with spec.%s, and add it to liveState and carriedParts", field)
		}
	}
}

func (tc carryOverCase) run(c *carried, client string) {
	// Each addon has its own services, because a plan changes with their other consumers.
	for _, secret := range []string{revisionOne.database, revisionTwo.database} {
		c.apply(database{external: secret}.manifest(c.name + "-" + secret))
	}
	c.waitField(postgresObject(c.name+"-"+revisionOne.database), ".status.phase", "Ready")
	c.waitField(postgresObject(c.name+"-"+revisionTwo.database), ".status.phase", "Ready")
	c.deploy("create", c.create(c.inputs(revisionOne.version, revisionOne.level, revisionOne.token, revisionOne.database)), 1)
	c.deploy("patch", c.inputs(revisionTwo.version, revisionTwo.level, revisionTwo.token, revisionTwo.database, probedPath), 2)
	key := c.secretValue(c.name, "key")
	volume := c.get("pvc/"+c.name, ".metadata.uid")
	observe := func() liveState {
		const container = ".spec.template.spec.containers[0]"
		age := map[bool]string{true: "same", false: "new"}
		return liveState{
			version:  strings.TrimPrefix(c.get("deploy/"+c.name, container+".image"), "registry.invalid/app:"),
			level:    c.get("deploy/"+c.name, container+".env[0].value"),
			token:    c.secretValue(c.name, "token"),
			database: c.database(),
			access:   fmt.Sprint(c.anonymousStatus(c.name)),
			key:      age[c.secretValue(c.name, "key") == key],
			volume:   age[c.get("pvc/"+c.name, ".metadata.uid") == volume],
		}
	}
	wait.For(c, "the second revision is live", func() error { return wait.Equal(observe(), revisionTwo) })
	if tc.removal != "" {
		c.remove(tc.removal)
	}

	var plan string
	if client == "page" {
		plan = tc.page(c)
	} else {
		plan = tc.runCLI(c)
	}
	if tc.fails { // revision 3 is the change, and revision 4 undoes it
		c.waitField("zaddon/"+c.name, ".status.history[0].revision", "4")
	}
	c.waitPhase(c.name, "Ready")
	wait.For(c, "the result is live", func() error { return wait.Equal(observe(), tc.want) })

	plan = strings.ReplaceAll(plan, "postgres/"+c.name+"-", "postgres/")
	for _, part := range carriedParts {
		value := part.value(tc.want)
		pattern := regexp.MustCompile(strings.ReplaceAll(part.pattern, "NEW", regexp.QuoteMeta(value)))
		if value != part.value(revisionTwo) && !pattern.MatchString(plan) {
			c.Errorf("the plan does not match %s:\n%s", pattern, plan)
		}
	}
	if err := wait.Contains(plan, tc.shown...); err != nil {
		c.Errorf("the plan omits a change: %v", err)
	}
	for _, text := range tc.absent {
		c.must(wait.NotContains(plan, text))
	}
}

// runCLI returns the plan, on one line.
func (tc carryOverCase) runCLI(c *carried) string {
	if tc.fails {
		return c.cli(1, tc.cli)
	}
	return c.cli(0, tc.cli)
}
