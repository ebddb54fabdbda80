package apitype

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

const (
	// PathSignIns lists, starts and ends the caller's sign-ins.
	PathSignIns = "/api/portal/sign-ins"
	// CurrentSignIn stands for the ID of the sign-in that sends a request.
	CurrentSignIn = "current"
	// PathOwnPassword changes the caller's password at the bundled provider.
	PathOwnPassword = "/api/portal/me/password"
	// PathLinkPassword sets a password with a link's secret, which PathLinkPage reads from its fragment.
	PathLinkPassword = "/api/portal/link-password"
	// PathLinkPage is the page on which an invited person chooses a password.
	PathLinkPage = PathSettingsPage + "/welcome"
)

// SignIn is the sign-in of one browser or CLI.
type SignIn struct {
	// Identifies the sign-in. It is not a credential.
	ID string `json:"id"`
	// The program and operating system, as the device reported them.
	Device    string      `json:"device"`
	StartedAt metav1.Time `json:"startedAt"`
	// The last request, to within an hour.
	UsedAt metav1.Time `json:"usedAt"`
	// Absent if the provider decides how long the sign-in lasts.
	ExpiresAt *metav1.Time `json:"expiresAt,omitempty"`
	// Whether it sent this request.
	Current bool `json:"current,omitempty"`
}

// SignIns is the response to GET /api/portal/sign-ins.
type SignIns struct {
	SignIns []SignIn `json:"signIns"`
}

// SignInRequest is the body of POST /api/portal/sign-ins.
type SignInRequest struct {
	// The access token that was issued together with the ID token. Unlike that, it never reaches a shared addon.
	AccessToken string `json:"accessToken"`
	// Sets the secret as an HttpOnly cookie. The returned token then works only together with it.
	Cookie bool `json:"cookie,omitempty"`
}

// NewSignIn is the response to POST /api/portal/sign-ins.
type NewSignIn struct {
	// The bearer token for later requests.
	Token     string      `json:"token"`
	ExpiresAt metav1.Time `json:"expiresAt"`
}

// OwnPasswordRequest is the body of PUT /api/portal/me/password.
type OwnPasswordRequest struct {
	// At least 12 characters, and at most 72 bytes.
	Password string `json:"password"`
}

// LinkPasswordRequest is the body of POST /api/portal/link-password.
type LinkPasswordRequest struct {
	// The fragment of the link.
	Secret string `json:"secret"`
	// Only checks the link, and ignores the password.
	DryRun bool `json:"dryRun,omitempty"`
	// At least 12 characters, and at most 72 bytes.
	Password string `json:"password"`
}
