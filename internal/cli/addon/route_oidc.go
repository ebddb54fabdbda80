package addon

import (
	"github.com/spf13/pflag"

	"zaentrum.io/zae/api/v1alpha1"
)

// oidcFlags configure an application that signs its users in itself.
type oidcFlags struct {
	callbacks   []string // nil unless it is set
	passThrough bool
	flags       *pflag.FlagSet
}

func (f *oidcFlags) register(flags *pflag.FlagSet) {
	f.flags = flags
	flags.StringSliceVar(&f.callbacks, "oidc-callback", nil,
		"offer OpenID Connect with the redirect `PATH` or native URI; repeatable, replaces the list, and '' clears it")
	flags.BoolVar(&f.passThrough, "pass-through", false, "let all requests reach the application; the access rule decides only who gets an identity")
}

func (f *oidcFlags) setsPassThrough() bool { return f.flags != nil && f.flags.Changed("pass-through") }

func (f *oidcFlags) isSet() bool { return f.callbacks != nil || f.setsPassThrough() }

func (f *oidcFlags) apply(route *v1alpha1.Route) {
	if f.callbacks != nil {
		route.OIDCCallbacks = f.callbacks
	}
	if f.setsPassThrough() {
		route.PassThrough = f.passThrough
	}
}
