package portal_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"mime"
	"net/http"
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6"
)

// checkAgainstOpenAPI validates a request to portal-api and its response against docs/openapi.yaml.
func (b *fixture) checkAgainstOpenAPI(request *http.Request, body []byte, r reply) {
	b.t.Helper()
	if b.url != b.portalURL {
		return
	}
	document, err := shippedDocument()
	b.must(err)
	if err := document.validate(request, body, r); err != nil {
		b.t.Errorf("%s %s does not match the OpenAPI document: %v\nrequest: %s\nresponse: %s", request.Method, request.URL.Path, err, body, r)
	}
}

// validate checks a response, and also the request if it was accepted. Unknown paths and methods are skipped.
func (d *apiDocument) validate(request *http.Request, body []byte, r reply) error {
	template := d.templateOf(request.URL.Path)
	operation := d.Paths[template][strings.ToLower(request.Method)]
	if operation == nil || r.status == http.StatusMethodNotAllowed {
		return nil
	}
	if err := d.validateResponse(operation, r); err != nil {
		return fmt.Errorf("response: %w", err)
	}
	if r.status >= http.StatusMultipleChoices {
		return nil
	}
	if err := d.validateRequest(template, operation, request, body); err != nil {
		return fmt.Errorf("accepted request: %w", err)
	}
	return nil
}

// templateOf returns the path template that matches path, or "".
func (d *apiDocument) templateOf(path string) string {
	segments := strings.Split(path, "/")
	matches := func(pattern, segment string) bool {
		return pattern == segment || (strings.HasPrefix(pattern, "{") && segment != "")
	}
	for _, template := range d.templates {
		if slices.EqualFunc(strings.Split(template, "/"), segments, matches) {
			return template
		}
	}
	return ""
}

func (d *apiDocument) validateResponse(operation *apiOperation, r reply) error {
	response, found := operation.Responses[r.status]
	if !found {
		return fmt.Errorf("undocumented status %d", r.status)
	}
	for name, header := range response.Headers {
		if err := d.validateValues(header, r.header.Values(name)); err != nil {
			return fmt.Errorf("header %s: %w", name, err)
		}
	}
	if len(response.Content) == 0 && len(r.body) == 0 {
		return nil
	}
	return d.validateBody(response.Content, r.header, r.body)
}

func (d *apiDocument) validateRequest(template string, operation *apiOperation, request *http.Request, body []byte) error {
	hasToken := strings.HasPrefix(strings.ToLower(request.Header.Get("Authorization")), "bearer ")
	if len(operation.Security) > 0 && !hasToken {
		return errors.New("no bearer token")
	}
	for _, parameter := range operation.Parameters {
		if err := d.validateValues(parameter.apiValue, parameter.valuesIn(template, request)); err != nil {
			return fmt.Errorf("parameter %s: %w", parameter.Name, err)
		}
	}
	if operation.RequestBody == nil {
		return nil
	}
	if len(body) == 0 && !operation.RequestBody.Required {
		return nil
	}
	if request.Method == http.MethodPost {
		body = withoutNullFields(body)
	}
	return d.validateBody(operation.RequestBody.Content, request.Header, body)
}

// withoutNullFields removes the top-level nulls of a JSON object, which a POST treats as absent.
func withoutNullFields(body []byte) []byte {
	var fields map[string]json.RawMessage
	if json.Unmarshal(body, &fields) != nil || fields == nil {
		return body
	}
	maps.DeleteFunc(fields, func(_ string, value json.RawMessage) bool { return string(value) == "null" })
	encoded, _ := json.Marshal(fields) // decoded from JSON
	return encoded
}

func (p apiParameter) valuesIn(template string, request *http.Request) []string {
	switch p.In {
	case "query":
		return request.URL.Query()[p.Name]
	case "header":
		return request.Header.Values(p.Name)
	}
	position := slices.Index(strings.Split(template, "/"), "{"+p.Name+"}")
	segments := strings.Split(request.URL.Path, "/")
	return []string{segments[position]}
}

func (d *apiDocument) validateValues(documented apiValue, values []string) error {
	if documented.Required && len(values) == 0 {
		return errors.New("missing")
	}
	for _, value := range values {
		if err := d.compiled[string(documented.Schema)].Validate(value); err != nil {
			return err
		}
	}
	return nil
}

func (d *apiDocument) validateBody(content apiContent, header http.Header, body []byte) error {
	mediaType, _, err := mime.ParseMediaType(header.Get("Content-Type"))
	if err != nil {
		return fmt.Errorf("content type: %w", err)
	}
	media, found := content[mediaType]
	if !found {
		return fmt.Errorf("undocumented content type %s", mediaType)
	}
	var value any = string(body)
	if strings.HasSuffix(mediaType, "json") {
		value, err = jsonschema.UnmarshalJSON(bytes.NewReader(body))
		if err != nil {
			return fmt.Errorf("malformed body: %w", err)
		}
	}
	if err := d.compiled[string(media.Schema)].Validate(value); err != nil {
		return fmt.Errorf("invalid body: %w", err)
	}
	return nil
}
