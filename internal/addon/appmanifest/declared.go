package appmanifest

import (
	"cmp"

	"zaentrum.io/zae/api/v1alpha1"
)

// Declared returns the manifest that a chart declares in its annotations. Without the manifest annotation, it has one
// tile with the chart's title, description and icon.
func Declared(addon string, annotations map[string]string) (*Manifest, error) {
	m := &Manifest{
		Service: addon,
		UI: UI{
			Console: true,
			App: AppInfo{
				Title:       annotations[v1alpha1.ChartAnnotationTitle],
				Description: annotations[v1alpha1.ChartAnnotationDescription],
				Icon:        annotations[v1alpha1.ChartAnnotationIcon],
			},
		},
	}
	if err := m.decode([]byte(cmp.Or(annotations[v1alpha1.ChartAnnotationManifest], "{}"))); err != nil {
		return nil, err
	}
	m.Declared = true
	return m, nil
}
