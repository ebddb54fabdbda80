package auth

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/httpx"
)

// Me serves GET /api/portal/me.
func (a *Authenticator) Me(c *httpx.Call, _ httpx.Empty) (apitype.Me, error) {
	who, err := a.verify(c.Ctx, c.Request)
	if err != nil {
		return apitype.Me{}, err
	}
	me := apitype.Me{
		Username:    who.Name,
		Subject:     who.Subject,
		Client:      who.Client,
		ExpiresAt:   metav1.NewTime(who.Expires),
		Roles:       append([]string{}, who.user.Roles...),
		IsAdmin:     who.isAdmin(a.Config),
		AdminRole:   a.Config.AdminRole,
		IsViewer:    who.Viewer,
		ViewerRole:  a.Config.ViewerRole,
		SignIn:      who.user.SignIn,
		HasPassword: who.user.HasPassword,
	}
	if who.user.HasPassword {
		me.Email = who.user.Record.Claims.Email
	}
	if who.APIToken != nil {
		me.Addons = who.APIToken.Addons
	}
	return me, nil
}
