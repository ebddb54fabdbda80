package report

import (
	"fmt"
	"io"
	"strings"

	"zaentrum.io/zae/internal/lint/rules"
)

var (
	commandData     = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	commandProperty = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)

// WriteGitHub writes a GitHub Actions workflow command for each finding.
func WriteGitHub(w io.Writer, reports []*Report) error {
	for _, rep := range reports {
		for _, f := range rep.Findings {
			command := string(f.Severity)
			if f.Severity == rules.Info {
				command = "notice"
			}
			file, line, column, text := rep.repoLocation(f)
			var place []string
			if file != "" {
				place = append(place, "file="+commandProperty.Replace(file))
			}
			if line > 0 {
				place = append(place, fmt.Sprintf("line=%d", line))
				if column > 0 {
					place = append(place, fmt.Sprintf("col=%d", column))
				}
			}
			place = append(place, "title="+commandProperty.Replace(f.Rule))
			if f.Fix != "" {
				text += "\n" + f.Fix
			}
			if _, err := fmt.Fprintf(w, "::%s %s::%s\n", command, strings.Join(place, ","), commandData.Replace(text)); err != nil {
				return fmt.Errorf("report: %w", err)
			}
		}
	}
	return nil
}
