package client

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

type object = map[string]any

// normalize converts a response in one of the platform's shapes to zae's shape for the type of doc. It keeps unknown
// fields, and returns any other response unchanged.
func normalize(doc any, r request, raw json.RawMessage) json.RawMessage {
	var body object
	changed := false
	switch doc.(type) {
	case *apitype.Addons:
		var rows []object
		changed = bytes.HasPrefix(bytes.TrimSpace(raw), []byte("[")) && decode(raw, &rows) == nil
		for _, row := range rows {
			normalizeRow(row)
		}
		body = object{"addons": rows}
	case *apitype.AddonChart:
		changed = decode(raw, &body) == nil && normalizeChanges(body)
	case *apitype.AddressAnswer:
		changed = decode(raw, &body) == nil && normalizeRegistration(body, r)
	case *apitype.DeleteAnswer:
		changed = decode(raw, &body) == nil && normalizeRemoval(body, r)
	}
	if changed {
		raw, _ = json.Marshal(body) // decoded JSON always encodes
	}
	return raw
}

func setDefault(o object, key string, value any) {
	if o != nil && o[key] == nil && value != nil {
		o[key] = value
	}
}

func normalizeRow(row object) {
	setDefault(row, "name", row["key"])
	if row["chart"] == nil {
		setDefault(row, "address", row["proxyUrl"])
		setDefault(row, "registered", true)
	}
}

// normalizeChanges converts plan.changes from strings to objects.
func normalizeChanges(addon object) bool {
	p, _ := addon["plan"].(object)
	changes, _ := p["changes"].(object)
	isString := func(item any) bool {
		_, ok := item.(string)
		return ok
	}
	for _, field := range changes {
		if list, _ := field.([]any); slices.ContainsFunc(list, isString) {
			var typed v1alpha1.Changes // decodes both shapes
			p["changes"] = &typed
			raw, err := json.Marshal(changes)
			return err == nil && json.Unmarshal(raw, &typed) == nil
		}
	}
	return false
}

// normalizeRegistration moves the numbers of tiles and slots to tileCount and slotCount, because tiles and slots are
// lists in zae's response.
func normalizeRegistration(body object, r request) bool {
	if body["key"] == nil {
		return false
	}
	for _, kind := range []string{"tile", "slot"} {
		if n, ok := body[kind+"s"].(json.Number); ok {
			body[kind+"Count"] = n
			body[kind+"s"] = []any{}
		}
	}
	sent, _ := r.body.(apitype.AddressRequest)
	setDefault(body, "name", body["key"])
	setDefault(body, "address", sent.ProxyURL)
	setDefault(body, "replaced", body["refresh"] == true)
	setDefault(body, "app", object{"key": body["key"]})
	return true
}

// normalizeRemoval converts the counts of removed rows to a list.
func normalizeRemoval(body object, r request) bool {
	counts, ok := body["removed"].(object)
	if !ok {
		return false
	}
	removed := []string{}
	for _, kind := range []string{"tiles", "rows", "space"} {
		if text := fmt.Sprint(counts[kind]); counts[kind] != nil && !slices.Contains([]string{"", "0", "false"}, text) {
			removed = append(removed, kind+": "+text)
		}
	}
	body["removed"] = removed
	setDefault(body, "name", path.Base(r.path))
	return true
}

// completePlan adds what the platform's plans lack and the CLI needs to warn about restarts and data loss.
func completePlan(addon *apitype.AddonChart) {
	p := addon.Plan
	if p == nil || len(p.Inputs)+len(p.Changes.Modified) > 0 {
		return
	}
	if addon.Suspended && addon.LastAppliedChart != nil {
		addon.PlanIncomplete = true // the plan would suggest that a change of values has no effect
		plan.Warn(p,
			"the platform lists only added and removed objects and new images; other objects may change too, and new values restart the pods")
	}
	schema, _ := inputs.DescribeWithOutline([]byte(p.ValuesSchema), "") // the plan already reports schema errors
	for _, in := range schema.Inputs() {
		value, _ := values.Get(addon.Values, strings.Split(in.Path, "."))
		isEmpty := value == nil || value == ""
		if in.Generate != "" && isEmpty && !slices.Contains(addon.SecretKeys, in.Path) {
			p.Inputs = append(p.Inputs, v1alpha1.PlanInput{Path: in.Path, State: v1alpha1.InputGenerated})
		}
	}
}
