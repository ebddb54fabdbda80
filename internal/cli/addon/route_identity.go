package addon

import (
	"cmp"

	"github.com/spf13/pflag"

	"zaentrum.io/zae/api/v1alpha1"
)

// identityFlags change what an isolated addon learns about its users. A list or header is nil unless it is set.
type identityFlags struct {
	signInPaths, groups, clients, callbacks []string
	userHeader                              *string
	passwords, passThrough                  *pflag.Flag
}

func (f *identityFlags) register(flags *pflag.FlagSet) {
	const list = "; repeatable, replaces the list, and '' clears it"
	flags.StringSliceVar(&f.signInPaths, "sign-in-path", nil, "require a sign-in for the prefix `PATH` of a public addon"+list)
	flags.StringSliceVar(&f.groups, "group", nil,
		"send the addon only this `GROUP` or PREFIX* of a user's groups; it does not limit access"+list)
	flags.StringSliceVar(&f.clients, "own-client", nil, "pass on the tokens of the application's own `CLIENT` at the provider"+list)
	flags.Bool("passwords", false, "let users create passwords for clients such as Git; =false turns them off")
	flags.StringSliceVar(&f.callbacks, "oidc-callback", nil, "offer OpenID Connect with the redirect `PATH` or native URI"+list)
	flags.Bool("pass-through", false, "let all requests reach the application; the access rule decides only who gets an identity")
	f.passwords = flags.Lookup("passwords")
	f.passThrough = flags.Lookup("pass-through")
	flags.Func("user-header", "also send the user's name in `HEADER`, such as X-Remote-User; '' clears it", func(name string) error {
		f.userHeader = &name
		return nil
	})
}

func (f *identityFlags) isSet() bool {
	setsList := f.signInPaths != nil || f.groups != nil || f.clients != nil || f.callbacks != nil
	return setsList || f.userHeader != nil || flagChanged(f.passwords) || flagChanged(f.passThrough)
}

func flagChanged(flag *pflag.Flag) bool { return flag != nil && flag.Changed }

func (f *identityFlags) apply(route *v1alpha1.Route) {
	if f.signInPaths != nil {
		route.SignInPaths = f.signInPaths
	}
	if f.callbacks != nil {
		route.OIDCCallbacks = f.callbacks
	}
	if flagChanged(f.passThrough) {
		route.PassThrough = f.passThrough.Value.String() == "true"
	}
	if flagChanged(f.passwords) {
		route.Passwords = f.passwords.Value.String() == "true"
	}
	if f.groups != nil {
		route.Groups = f.groups
	}
	if f.clients != nil {
		route.Clients = f.clients
	}
	if f.userHeader != nil {
		route.UserHeader = cmp.Or(*f.userHeader, v1alpha1.DefaultUserHeader)
	}
}
