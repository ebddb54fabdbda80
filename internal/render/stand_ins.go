package render

import (
	"reflect"
	"slices"
)

// callRandom calls a random function. A certificate is issued for privateKey, unless that is "".
func callRandom(name string, args []reflect.Value, privateKey string) []reflect.Value {
	if privateKey != "" && issuesWithNewKey(name) {
		name += "WithKey"
		args = append(slices.Clone(args), reflect.ValueOf(privateKey))
	}
	return reflect.ValueOf(sprigFunctions()[name]).Call(args)
}

func issuesWithNewKey(name string) bool { return slices.Contains(derivingFunctions, name+"WithKey") }

// callStandIn is like callRandom, but creates ECDSA keys, which take no time, and no punctuation.
func callStandIn(name string, args []reflect.Value) []reflect.Value {
	switch {
	case name == "genPrivateKey":
		return callRandom(name, []reflect.Value{reflect.ValueOf("ecdsa")}, "")
	case name == "randAscii":
		return callRandom("randAlpha", args, "")
	case issuesWithNewKey(name):
		return callRandom(name, args, callStandIn("genPrivateKey", nil)[0].String())
	}
	return callRandom(name, args, "")
}
