package problem

import (
	"time"
)

var (
	passwordGuessingRule = rule{
		kind:     "password-guessing",
		check:    "people",
		finder:   finder{Database, "user", passwordsGuessed},
		summary:  "user NAME has had many wrong passwords",
		resolved: "user NAME no longer has many wrong passwords",
		reason:   "WrongPasswords",
		next:     step("If the password is weak, have them change it. A reset also revokes their API tokens", "zae user reset-password NAME --link", ""),
	}
	accountSupersededRule = rule{
		kind:     "account-superseded",
		check:    "people",
		finder:   finder{Database, "user", accountsSuperseded},
		summary:  "user NAME lost their name to another account, but still has access",
		resolved: "user NAME no longer has access without a name",
		reason:   "NameTaken",
		next:     step("Block the account or, if it is another person's, give it a name", "zae user block NAME", ""),
	}
	tokensSuspendingRule = rule{
		kind:     "tokens-suspending",
		check:    "tokens",
		finder:   finder{Database, "user", tokensSuspending},
		summary:  "user NAME must sign in to keep their API tokens working",
		resolved: "the API tokens of user NAME no longer need attention",
		reason:   "OwnerInactive",
		next:     step("Ask them to sign in", "zae login", ""),
	}
)

func passwordsGuessed(in *Input, report func(string, *finding)) {
	for _, account := range in.Accounts.Guessed {
		report(account.ID, &finding{
			since:  account.At,
			detail: account.Label + ": " + account.Detail,
			impact: "an attacker may be guessing the password of " + account.Label,
		})
	}
}

func accountsSuperseded(in *Input, report func(string, *finding)) {
	for _, account := range in.Accounts.Superseded {
		report(account.ID, &finding{
			since:  account.At,
			detail: account.Label + " can still sign in, with its roles and API tokens",
			impact: "a block of the new account does not end the access of " + account.Label,
		})
	}
}

func tokensSuspending(in *Input, report func(string, *finding)) {
	for _, account := range in.Accounts.Suspending {
		text := "scripts cannot use the tokens of " + account.Label + " after " + account.At.UTC().Format(time.RFC3339)
		report(account.ID, &finding{detail: text, impact: text})
	}
}
