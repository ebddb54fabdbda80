package portal_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"mime"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/santhosh-tekuri/jsonschema/v6"
	kjson "sigs.k8s.io/json"
	"sigs.k8s.io/yaml"
)

// apiDocument is the part of OpenAPI 3.1 that zae uses. Any other field is an error, so the validation ignores nothing.
type apiDocument struct {
	OpenAPI string `json:"openapi"`
	Info    struct {
		Title       string `json:"title"`
		Version     string `json:"version"`
		Summary     string `json:"summary"`
		Description string `json:"description"`
		License     struct {
			Name       string `json:"name"`
			Identifier string `json:"identifier"`
		} `json:"license"`
	} `json:"info"`
	Servers []struct {
		URL         string `json:"url"`
		Description string `json:"description"`
	} `json:"servers"`
	Paths      map[string]map[string]*apiOperation `json:"paths"`
	Components struct {
		Schemas         map[string]json.RawMessage `json:"schemas"`
		SecuritySchemes map[string]struct {
			Type         string `json:"type"`
			Scheme       string `json:"scheme"`
			BearerFormat string `json:"bearerFormat"`
			Description  string `json:"description"`
		} `json:"securitySchemes"`
	} `json:"components"`

	templates []string // the keys of Paths, sorted so that a literal segment precedes a parameter
	compiler  *jsonschema.Compiler
	compiled  map[string]*jsonschema.Schema // by source text
}

type apiOperation struct {
	ID          string                `json:"operationId"`
	Summary     string                `json:"summary"`
	Description string                `json:"description"`
	Access      string                `json:"x-access"`
	Security    []map[string][]string `json:"security"`
	Parameters  []apiParameter        `json:"parameters"`
	RequestBody *struct {
		Required bool       `json:"required"`
		Content  apiContent `json:"content"`
	} `json:"requestBody"`
	Responses map[int]apiResponse `json:"responses"`
}

// apiValue describes a header or a parameter.
type apiValue struct {
	Description string          `json:"description"`
	Required    bool            `json:"required"`
	Schema      json.RawMessage `json:"schema"`
}

type apiParameter struct {
	apiValue
	Name string `json:"name"`
	In   string `json:"in"`
}

type apiResponse struct {
	Description string              `json:"description"`
	Headers     map[string]apiValue `json:"headers"`
	Content     apiContent          `json:"content"`
}

// apiContent is keyed by media type.
type apiContent map[string]struct {
	Schema json.RawMessage `json:"schema"`
}

var shippedDocument = sync.OnceValues(func() (*apiDocument, error) {
	source, err := os.ReadFile("../../docs/openapi.yaml")
	if err != nil {
		return nil, err
	}
	return parseDocument(source)
})

// parseDocument checks a document's structure and compiles all its schemas.
func parseDocument(source []byte) (*apiDocument, error) {
	encoded, err := yaml.YAMLToJSONStrict(source)
	if err != nil {
		return nil, err
	}
	d := &apiDocument{compiler: jsonschema.NewCompiler(), compiled: map[string]*jsonschema.Schema{}}
	d.compiler.DefaultDraft(jsonschema.Draft2020)
	unknownFields, err := kjson.UnmarshalStrict(encoded, d)
	if err != nil {
		return nil, err
	}
	if len(unknownFields) > 0 {
		return nil, errors.Join(unknownFields...)
	}
	if err := d.checkMetadata(); err != nil {
		return nil, err
	}
	if err := d.compileComponents(); err != nil {
		return nil, err
	}
	d.templates = slices.Sorted(maps.Keys(d.Paths))
	for _, template := range d.templates {
		for method, operation := range d.Paths[template] {
			if err := d.compileOperation(method, template, operation); err != nil {
				return nil, fmt.Errorf("%s %s: %w", method, template, err)
			}
		}
	}
	return d, nil
}

func (d *apiDocument) checkMetadata() error {
	if d.OpenAPI != "3.1.0" {
		return fmt.Errorf("the OpenAPI version is %q, want 3.1.0", d.OpenAPI)
	}
	if d.Info.Title == "" || d.Info.Version == "" || d.Info.License.Name == "" {
		return errors.New("info needs a title, a version and a license name")
	}
	for _, server := range d.Servers {
		if server.URL == "" {
			return errors.New("a server has no URL")
		}
	}
	for name, scheme := range d.Components.SecuritySchemes {
		if scheme.Type != "http" || scheme.Scheme != "bearer" {
			return fmt.Errorf("security scheme %s does not use bearer tokens", name)
		}
	}
	return nil
}

func (d *apiDocument) compileOperation(method, template string, operation *apiOperation) error {
	if !slices.Contains([]string{"get", "put", "post", "delete", "options", "head", "patch", "trace"}, method) {
		return errors.New("unknown method")
	}
	if !strings.HasPrefix(template, "/") {
		return errors.New("the path is not absolute")
	}
	for _, requirement := range operation.Security {
		for name := range requirement {
			if _, found := d.Components.SecuritySchemes[name]; !found {
				return fmt.Errorf("unknown security scheme %s", name)
			}
		}
	}
	for _, parameter := range operation.Parameters {
		if err := d.compileParameter(template, parameter); err != nil {
			return fmt.Errorf("parameter %q: %w", parameter.Name, err)
		}
	}
	if body := operation.RequestBody; body != nil {
		if len(body.Content) == 0 {
			return errors.New("the request body has no content")
		}
		if err := d.compileContent(body.Content); err != nil {
			return fmt.Errorf("request body: %w", err)
		}
	}
	if len(operation.Responses) == 0 {
		return errors.New("no responses")
	}
	for status, response := range operation.Responses {
		if err := d.compileResponse(status, response); err != nil {
			return fmt.Errorf("response %d: %w", status, err)
		}
	}
	return nil
}

func (d *apiDocument) compileParameter(template string, parameter apiParameter) error {
	if parameter.Name == "" || !slices.Contains([]string{"path", "query", "header"}, parameter.In) {
		return errors.New("invalid name or location")
	}
	inTemplate := strings.Contains(template, "{"+parameter.Name+"}")
	if parameter.In == "path" && (!inTemplate || !parameter.Required) {
		return errors.New("it must be required and appear in the path")
	}
	return d.compile(parameter.Schema)
}

func (d *apiDocument) compileResponse(status int, response apiResponse) error {
	if http.StatusText(status) == "" {
		return errors.New("unknown status")
	}
	if response.Description == "" {
		return errors.New("no description")
	}
	for name, header := range response.Headers {
		if err := d.compile(header.Schema); err != nil {
			return fmt.Errorf("header %s: %w", name, err)
		}
	}
	return d.compileContent(response.Content)
}

func (d *apiDocument) compileContent(content apiContent) error {
	for mediaType, media := range content {
		if _, _, err := mime.ParseMediaType(mediaType); err != nil {
			return err
		}
		if err := d.compile(media.Schema); err != nil {
			return err
		}
	}
	return nil
}

// componentURL and a component's name identify its schema in the compiler.
const componentURL = "openapi:///components/"

var componentName = regexp.MustCompile(`^[a-zA-Z0-9._-]+$`)

func (d *apiDocument) compileComponents() error {
	for name, source := range d.Components.Schemas {
		if !componentName.MatchString(name) {
			return fmt.Errorf("invalid component name %q", name)
		}
		if err := d.addSchema(componentURL+name, source); err != nil {
			return err
		}
	}
	for name := range d.Components.Schemas {
		if _, err := d.compiler.Compile(componentURL + name); err != nil {
			return fmt.Errorf("component %s: %w", name, err)
		}
	}
	return nil
}

// compile checks an inline schema against the metaschema and resolves its references.
func (d *apiDocument) compile(source json.RawMessage) error {
	if d.compiled[string(source)] != nil {
		return nil
	}
	url := fmt.Sprint("openapi:///inline/", len(d.compiled))
	if err := d.addSchema(url, source); err != nil {
		return err
	}
	schema, err := d.compiler.Compile(url)
	if err != nil {
		return err
	}
	d.compiled[string(source)] = schema
	return nil
}

func (d *apiDocument) addSchema(url string, source json.RawMessage) error {
	source = bytes.ReplaceAll(source, []byte("#/components/schemas/"), []byte(componentURL))
	schema, err := jsonschema.UnmarshalJSON(bytes.NewReader(source))
	if err != nil {
		return fmt.Errorf("read the schema: %w", err)
	}
	return d.compiler.AddResource(url, schema)
}
