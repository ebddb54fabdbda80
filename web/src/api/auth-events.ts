/** Window event fired after reauthentication, so that suspended work can resume. */
export const signedInAgain = 'zae:signed-in-again'
