package inputs

import "zaentrum.io/zae/internal/values"

// ClientSecret describes the secret of an addon's OpenID Connect client. No schema declares it, but it is generated,
// stored and redacted like an input.
func ClientSecret() Input {
	return Input{Path: values.ClientSecretPath, Type: TypeString, Secret: true, Generate: values.GenerateHex}
}
