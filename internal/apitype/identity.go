package apitype

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// PathMe describes the caller.
const PathMe = "/api/portal/me"

// Me is the response to GET /api/portal/me.
type Me struct {
	Username string   `json:"username"`
	Subject  string   `json:"subject"`
	Roles    []string `json:"roles"`
	// Whether the token grants admin access, which depends on both its roles and its client.
	IsAdmin   bool   `json:"isAdmin"`
	AdminRole string `json:"adminRole"`
	// Whether the token grants only viewer access: no writes, values, previews or logs. False for an admin.
	IsViewer bool `json:"isViewer,omitempty"`
	// The role that grants viewer access. Omitted if there is none.
	ViewerRole string `json:"viewerRole,omitempty"`
	// The OAuth client that the token was issued to.
	Client    string      `json:"client"`
	ExpiresAt metav1.Time `json:"expiresAt"`
	// The only addons that an API token may manage. Omitted if it has no such limit.
	Addons []string `json:"addons,omitempty"`
	// The ID of the caller's sign-in, if zae has recorded one.
	SignIn string `json:"signIn,omitempty"`
	// Whether the caller has a password at the bundled provider.
	HasPassword bool `json:"hasPassword,omitempty"`
	// The address with which such a caller signs in.
	Email string `json:"email,omitempty"`
}
