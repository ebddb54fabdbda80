package inputs

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// PostgresKeyword is the schema keyword, beside ServiceKeyword, with the extensions and the locale that a chart needs.
const PostgresKeyword = "x-zaentrum-postgres"

// ServiceSettings configures a service that is created for one addon.
type ServiceSettings struct {
	// Extensions are the PostgreSQL extensions that the chart needs.
	Extensions []string `json:"extensions,omitempty"`
	// Locale is the PostgreSQL locale that the chart needs.
	Locale string `json:"locale,omitempty"`
	// ConsumersOnly keeps other pods from connecting. A chart cannot turn it off.
	ConsumersOnly bool `json:"consumersOnly,omitempty"`
}

// ParsePostgres reads the value of PostgresKeyword. Even with an error, it returns the parts that have the right type.
func ParsePostgres(value any) (settings ServiceSettings, err error) {
	fields, ok := value.(map[string]any)
	if !ok {
		return settings, errors.New("must be an object with extensions or locale")
	}

	for _, key := range slices.Sorted(maps.Keys(fields)) {
		switch key {
		case "locale":
			if settings.Locale, ok = fields[key].(string); !ok {
				err = errors.New("locale must be a string")
			}
		case "extensions":
			list, _ := fields[key].([]any)
			for _, item := range list {
				if name, ok := item.(string); ok {
					settings.Extensions = append(settings.Extensions, name)
				}
			}
			if _, isList := fields[key].([]any); !isList || len(list) != len(settings.Extensions) {
				err = errors.New("extensions must be a list of strings")
			}
		default:
			err = fmt.Errorf("unknown key %.64q; use extensions or locale", key)
		}
	}

	if err != nil {
		return settings, err
	}
	return settings, servicesv1.CheckExtensions(settings.Extensions)
}

func (d *describer) serviceSettings(v view, kind servicesv1.Kind) *ServiceSettings {
	if kind != servicesv1.KindPostgres && kind != servicesv1.KindRedis {
		return nil
	}
	var settings ServiceSettings
	if n := v.first(PostgresKeyword); n != nil && kind == servicesv1.KindPostgres && d.fits(n) {
		settings, _ = ParsePostgres(n.Convert(number)) // lint reports mistakes, and the service refuses other extensions
	}
	settings.ConsumersOnly = true
	return &settings
}
