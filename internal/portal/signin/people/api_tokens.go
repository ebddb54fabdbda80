package people

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/store"
)

// PublicToken returns an API token as the API shows it.
func PublicToken(token store.Credential, owner string) apitype.Token {
	return apitype.Token{
		ID:        token.ID,
		Name:      token.Name,
		Owner:     owner,
		Role:      token.Role,
		Addons:    token.Addons,
		CreatedAt: metav1.NewTime(token.Created),
		ExpiresAt: metav1.NewTime(token.Expires),
		UsedAt:    OptionalTime(token.Used),
	}
}

// tokensOf lists a user's API tokens that have not expired.
func (s *Service) tokensOf(ctx context.Context, user *store.User) (tokens []apitype.Token, _ error) {
	stored, err := s.Store.CredentialsOf(ctx, user.ID(), store.KindAPIToken)
	if err != nil {
		return nil, err
	}
	for _, token := range stored {
		if s.Now().Before(token.Expires) {
			tokens = append(tokens, PublicToken(token, Label(user)))
		}
	}
	return tokens, nil
}
