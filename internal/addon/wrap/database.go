package wrap

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

var (
	databaseURL   = lazy.Regexp(`(?i)(^|[._])(external)?(database|db|postgres|postgresql|redis)[._]?(connection)?[._]?(url|uri|dsn|string|uriOverride)$`)
	databaseGroup = lazy.Regexp(`(?i)^((?:\w+\.)??(?:external)?(?:database|db|postgres|postgresql|redis)(?:config)?)\.(?:auth\.)?(\w+)$`)
)

// connectionKeys maps the names of a chart's values to the keys of a service's connection.
var connectionKeys = map[string]string{
	"host":     "host",
	"hostname": "host",
	"port":     "port",
	"user":     "username",
	"username": "username",
	"password": "password",
	"pass":     "password",
	"database": "database",
	"dbname":   "database",
	"name":     "database",
}

func isDatabaseURL(path []string) bool { return databaseURL().MatchString(withinChart(path)) }

// connectionKey returns the part of a database connection that a value holds, or "".
func connectionKey(path []string) string {
	if groupOf(path) == "" {
		return ""
	}
	return connectionKeys[strings.ToLower(last(path))]
}

// groupOf returns the path of the database settings that a value belongs to, or "".
func groupOf(path []string) string {
	match := databaseGroup().FindStringSubmatch(withinChart(path))
	if match == nil {
		return ""
	}
	return match[1]
}

// serviceKind returns the kind of service for the name of a value or of a database server.
func serviceKind(name string) string {
	name = strings.ToLower(name)
	switch {
	case strings.Contains(name, "redis") || name == "valkey":
		return "redis"
	case strings.Contains(name, "clickhouse"):
		return "clickhouse"
	}
	return "postgres"
}

// checkDatabase reports the databases that the chart runs, and how to bind those that it needs. It also returns the
// values that it advises to bind or set.
func (s *search) checkDatabase(ctx context.Context, addon string) (items []Item, bound []string, _ error) {
	groups, err := s.databaseSettings(ctx)
	if err != nil {
		return nil, nil, err
	}

	for _, kind := range []string{"postgres", "redis", "clickhouse"} {
		if server, runs := s.current.databaseServer(kind); runs {
			item, credentials, err := s.checkBundled(ctx, server)
			if err != nil {
				return nil, nil, err
			}
			item.Text += s.replacementHint(groups, kind)
			items = append(items, item)
			bound = append(bound, credentials...)
			continue
		}

		paths, err := s.connectionPaths(ctx, kind)
		if err != nil {
			return nil, nil, err
		}

		item, relevant := s.describeConnection(kind, addon, paths, s.addressHint(groups, kind))
		if !relevant {
			continue
		}
		items = append(items, item)

		for _, path := range paths {
			if !item.Done && isEmpty(values.At[any](s.chart.Defaults, path...)) {
				bound = append(bound, values.JoinPath(path))
			}
		}
	}

	items = append(items, s.describeOtherRemoved()...)
	if len(items) == 0 {
		return []Item{s.describeUnknownServers(groups)}, nil, nil
	}
	return items, bound, nil
}

var (
	emptyPassword  = lazy.Regexp(`(postgres|postgresql|mysql|mariadb|mongodb)://[^\s:/@]*:@`)
	probedLogin    = lazy.Regexp(`://[^\s/@]*probe\.invalid[^\s/@]*@`) // see probeHost
	credentialName = lazy.Regexp(`(?i)(user|username|password)$`)
)

// checkBundled reports a server that the chart runs. If the chart connects to it without a password, it also returns
// the values that complete the URL.
func (s *search) checkBundled(ctx context.Context, server workload) (_ Item, credentials []string, _ error) {
	lacksPassword := serviceKind(server.database()) == "postgres" && emptyPassword().MatchString(s.current.configuration())
	if !lacksPassword {
		return s.current.unlessRefused(server, done(topicDatabase, "the chart runs %s", server.ID())), nil, nil
	}
	var paths [][]string
	for _, path := range s.activePaths() {
		if !credentialName().MatchString(last(path)) || !isEmpty(values.At[any](s.defaults, path...)) {
			continue
		}
		got, err := s.probe(ctx, path, probeHost)
		if err != nil {
			return Item{}, nil, err
		}
		if probedLogin().MatchString(got.configuration()) {
			paths = append(paths, path)
			credentials = append(credentials, values.JoinPath(path))
		}
	}
	item := todo(topicDatabase, "the chart runs %s, but its connection URL has an empty password", server.ID())
	if len(paths) > 0 {
		item.Text += ": install with " + setFlags(paths)
	}
	return item, credentials, nil
}

var serverVariable = lazy.Regexp(`(^|_)(DB|DATABASE|POSTGRES|MYSQL|REDIS)_HOST(NAME)?$`)

// describeUnknownServers is for a chart that neither runs a database nor has a value for one.
func (s *search) describeUnknownServers(groups []string) Item {
	application, _ := s.current.server(s.application)
	for _, container := range application.containers() {
		for _, variable := range values.At[[]any](container, "env") {
			if name := values.At[string](variable, "name"); serverVariable().MatchString(name) {
				const advice = "the chart sets %s, but runs no server: pass each server that the application needs%s"
				return todo(topicDatabase, advice, name, s.addressHint(groups, serviceKind(name)))
			}
		}
	}
	const advice = "no database address was found in the chart's values: if the application needs a database, pass its address%s"
	return todo(topicDatabase, advice, s.addressHint(groups, "postgres"))
}

// describeOtherRemoved lists the databases that are turned off, but that the line of their kind does not cover, such as
// PostgreSQL beside MongoDB.
func (s *search) describeOtherRemoved() (items []Item) {
	covered := sets.New[string]()
	for _, server := range s.current.servers() {
		covered.Insert(server.database())
	}
	for _, server := range s.initial.servers() {
		product := server.database()
		if product == "" || covered.Has(product) {
			continue
		}
		covered.Insert(product)
		first, _ := s.initial.databaseServer(serviceKind(product))
		_, kindRuns := s.current.databaseServer(serviceKind(product))
		if kindRuns || first.database() != product {
			items = append(items, todo(topicDatabase, "%s is turned off: pass the address of another server", server.ID()))
		}
	}
	return items
}

// databaseServer returns the workload that a service of the kind would replace.
func (o outcome) databaseServer(kind string) (workload, bool) {
	for _, w := range o.servers() {
		if w.database() != "" && serviceKind(w.database()) == kind {
			return w, true
		}
	}
	return workload{}, false
}

// describeConnection advises how to set the paths. Without any, it ends with the hint.
func (s *search) describeConnection(kind, addon string, paths [][]string, hint string) (_ Item, relevant bool) {
	removed, wasRemoved := s.initial.databaseServer(kind)
	offered := s.offeredServers(kind)
	if paths == nil && wasRemoved {
		return todo(topicDatabase, "%s is turned off: pass the address of another server%s", removed.ID(), hint), true
	}
	if paths == nil {
		const advice = "the chart offers %s, which is off: if the application needs it, pass the address of another server%s"
		return todo(topicDatabase, advice, strings.Join(offered, " or "), hint), len(offered) > 0
	}

	service := kind + "/" + addon
	steps := fmt.Sprintf("run zae service create %s --wait; then install with %s", service, bindFlags(paths, service))
	product := serviceProducts[kind]
	if other := s.otherDatabase(kind, paths[0]); other != "" {
		product = other
		steps = fmt.Sprintf("run a %s server outside zae, and install with %s", other, setFlags(paths))
		if slices.Contains(offered, "postgresql") || slices.Contains(offered, "postgres") {
			steps += ". The chart also supports PostgreSQL: select it in values.yaml to bind these values to a managed database instead"
		}
	}

	switch {
	case !isEmpty(values.At[any](s.chart.Defaults, paths[0]...)):
		return done(topicDatabase, "the wrapper passes %s", values.JoinPath(paths[0])), true
	case wasRemoved:
		return todo(topicDatabase, "%s is turned off: %s", removed.ID(), steps), true
	case slices.ContainsFunc(paths, func(path []string) bool { return isSet(s.samples, path) }):
		return todo(topicDatabase, "%s", steps), true
	}

	return todo(topicDatabase, "if the application needs %s, %s", product, steps), kind == "postgres" || len(offered) > 0
}

// offeredServers returns the databases that the chart can run, but that are off.
func (s *search) offeredServers(kind string) (servers []string) {
	for _, database := range s.databaseSwitches(false) {
		if serviceKind(database.server) == kind && !slices.Contains(servers, database.server) {
			servers = append(servers, database.server)
		}
	}
	return servers
}

var serviceProducts = map[string]string{"postgres": "PostgreSQL", "redis": "Redis", "clickhouse": "ClickHouse"}

// The databases that zae has no service for, by their images and ports.
var (
	otherDatabaseImages = map[string]string{"mysql": "MySQL", "mariadb": "MariaDB", "mongo": "MongoDB", "mongodb": "MongoDB"}
	otherDatabasePorts  = map[string]string{"3306": "MySQL", "27017": "MongoDB"}
)

// otherDatabase returns the name of such a database, or "". The server that was removed decides, or else the default
// port beside the value for the address, or else the only server that the chart offers.
func (s *search) otherDatabase(kind string, address []string) string {
	if removed, found := s.initial.databaseServer(kind); found {
		return otherDatabaseImages[removed.database()]
	}
	if port := values.At[any](s.defaults, child(parent(address), "port")...); !isEmpty(port) {
		return otherDatabasePorts[fmt.Sprint(port)]
	}
	if offered := s.offeredServers(kind); len(offered) == 1 {
		return otherDatabaseImages[offered[0]]
	}
	return ""
}

// connectionPaths returns the value for a service's URL, or else those for its host and the other parts.
func (s *search) connectionPaths(ctx context.Context, kind string) ([][]string, error) {
	paths := matching(s.activePaths(), func(path []string) bool { return serviceKind(withinChart(path)) == kind })
	urls := append(matching(paths, isDatabaseURL), s.bundledURLVariables(kind)...)
	url, err := s.findEffective(ctx, urls, kind+"://"+probeHost)
	if err != nil {
		return nil, err
	}
	if url != nil {
		return [][]string{url}, nil
	}
	host, err := s.findEffective(ctx, matching(paths, func(path []string) bool { return connectionKey(path) == "host" }), probeHost)
	if err != nil || host == nil {
		return nil, err
	}
	found := [][]string{host}
	for _, path := range paths {
		key := connectionKey(path)
		// Bound values are strings, so a numeric default stays. Services use the standard ports.
		_, isNumber := values.At[any](s.defaults, path...).(int64)
		isPart := key != "" && key != "host" && groupOf(path) == groupOf(host)
		hasKey := kind != "redis" || key == "password" || key == "port"
		if isPart && hasKey && !isNumber {
			found = append(found, path)
		}
	}
	return found, nil
}

// bundledURLVariables returns the values that may set a variable in which the chart passed its own server's URL.
func (s *search) bundledURLVariables(kind string) (paths [][]string) {
	application, _ := s.initial.server(s.application)
	for _, container := range application.containers() {
		for _, variable := range values.At[[]any](container, "env") {
			if scheme, _, isURL := strings.Cut(values.At[string](variable, "value"), "://"); isURL && strings.HasPrefix(scheme, kind) {
				paths = append(paths, []string{s.key, "env", values.At[string](variable, "name")})
			}
		}
	}
	return paths
}

func bindFlags(paths [][]string, service string) string {
	var flags []string
	for _, path := range paths {
		flag := "--bind " + values.JoinPath(path) + "=" + service
		if key := connectionKey(path); key != "" {
			flag += ":" + key
		}
		flags = append(flags, flag)
	}
	return strings.Join(flags, " ")
}

func setFlags(paths [][]string) string {
	var flags []string
	for _, path := range paths {
		if isSecret(path) || isDatabaseURL(path) {
			flags = append(flags, "--set-secret "+values.JoinPath(path))
		} else {
			flags = append(flags, "--set "+values.JoinPath(path)+"="+strings.ToUpper(cmp.Or(connectionKey(path), "name")))
		}
	}
	return strings.Join(flags, " ")
}
