package wrap

import (
	"fmt"

	"zaentrum.io/zae/internal/render"
)

const imageSchema = `{
  "type": "object",
  "properties": {
    %q: {
      "type": "object",
      "properties": {
        "image": {
          "type": "object",
          "properties": {
            "repository": {"type": "string", "title": "Image", "description": "The repository of the application's image."},
            "tag": {"type": ["string", "null"], "title": "Version", "description": "The tag of the application's image."}
          }
        }
      }
    }
  }
}
`

// imageInputs returns a schema that declares the chart's image.repository and image.tag, or nil if it has no such values.
func (u Upstream) imageInputs() []byte {
	image := at[map[string]any](render.Defaults(u.Chart), "image")
	if _, isText := image["tag"].(string); at[string](image, "repository") == "" || !isText && image["tag"] != nil {
		return nil
	}
	return fmt.Appendf(nil, imageSchema, u.Name)
}
