package testbed

// TokenWithRoles is like [Bed.Token], but the token has roles in place of the user's own.
func (b *Bed) TokenWithRoles(user, clientID string, roles ...string) (string, error) {
	if b.identity == nil {
		return "", errNoProvider
	}
	claims, err := b.identity.Claims(user, clientID)
	if err != nil {
		return "", err
	}

	claims["realm_access"] = map[string]any{"roles": roles}
	return b.identity.Sign(claims)
}
