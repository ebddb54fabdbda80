package engine

import (
	"fmt"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
)

// appImage returns the application's image, or "". If the schema does not identify it, the tag that the user set does.
func (c *Checked) appImage(p *v1alpha1.Plan) string {
	if image := plan.AppImage(p, c.imageRepository); image != "" {
		return image
	}
	_, tagInput := plan.ImageInputs(p.Chart.Annotations)
	tag, _ := c.userValues.Lookup()(strings.Split(tagInput, "."))
	if tag == nil {
		return ""
	}
	return plan.ImageWithTag(p, fmt.Sprint(tag))
}
