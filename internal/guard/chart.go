package guard

import (
	"maps"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// Rules for Chart.yaml and the primary Service.

// failIf returns a hit without a path if broken is true.
func failIf(broken bool, message string) []hit {
	if !broken {
		return nil
	}
	return []hit{{message: message}}
}

func chartAPIVersion(s *scope) []hit {
	return failIf(s.Chart.APIVersion != "v2", "apiVersion must be v2")
}

func chartType(s *scope) []hit {
	return failIf(s.Chart.Type != "" && s.Chart.Type != "application", "type must be application or unset")
}

func chartAddon(s *scope) []hit {
	return failIf(s.Chart.Annotations[v1alpha1.ChartAnnotationAddon] != "true",
		`annotation `+v1alpha1.ChartAnnotationAddon+` must be "true"`)
}

func chartPrimary(s *scope) []hit {
	message := "annotation " + v1alpha1.ChartAnnotationPrimary + " is missing"
	if services := slices.Collect(maps.Keys(s.services)); len(services) == 1 {
		message += "; for the chart's only Service, add " + v1alpha1.ChartAnnotationPrimary + ": " + sanitize(services[0], maxName)
	}
	return failIf(s.primary() == "", message)
}

func declaredManifest(s *scope) []hit {
	return failIf(s.Chart.ManifestError != "", "annotation "+v1alpha1.ChartAnnotationManifest+": "+s.Chart.ManifestError)
}

func chartCRDs(s *scope) []hit {
	var hits []hit
	for _, path := range s.Chart.CRDs {
		hits = append(hits, hit{path: sanitize(path, maxName), message: "crds directory not allowed"})
	}
	return hits
}

func primaryService(s *scope) []hit {
	name := s.primary()
	if s.NotRendered {
		return nil
	}
	return failIf(name != "" && !s.services[name],
		"no Service named "+sanitize(name, maxName)+", as required by annotation "+v1alpha1.ChartAnnotationPrimary)
}

// primaryPort requires TCP port 80, because the platform calls http://<primary>.
func primaryPort(s *scope, o *object) []hit {
	if s.primary() == "" || o.id.Name != s.primary() {
		return nil
	}
	ports := o.root.at("spec", "ports")
	for _, p := range ports.items() {
		if p.at("port").raw == int64(80) && p.at("protocol").anyOf("TCP") {
			return nil
		}
	}
	return []hit{ports.hit("the primary Service has no port 80")}
}

func (s *scope) primary() string {
	return s.Chart.Annotations[v1alpha1.ChartAnnotationPrimary]
}
