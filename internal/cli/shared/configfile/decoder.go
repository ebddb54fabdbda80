package configfile

import (
	"github.com/spf13/viper"

	"zaentrum.io/zae/internal/kube/manifest"
)

// limitedYAML makes viper read YAML with zae's limits on aliases and repeated keys.
type limitedYAML struct{}

// Decoder implements viper.DecoderRegistry.
func (d limitedYAML) Decoder(string) (viper.Decoder, error) { return d, nil }

// Decode implements viper.Decoder.
func (limitedYAML) Decode(text []byte, into map[string]any) error {
	return manifest.Unmarshal(text, &into)
}
