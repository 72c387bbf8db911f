// Drives a generated Go client. GeneratedClient.java describes the lines that it reads and writes.
// The map "models" is in a file that .ci/clients writes, because Go cannot find a type by its name.
package main

import (
	"context"
	"encoding/json"
	"go/token"
	"openapi"
	"os"
	"reflect"
	"strings"
)

type order struct {
	Operation, Model, JSON string
	Path                   []string
	Query                  []struct {
		Name  string
		Value *string
	}
}

func call(receiver reflect.Value, name string, arguments ...any) []reflect.Value {
	var values []reflect.Value
	for _, argument := range arguments {
		values = append(values, reflect.ValueOf(argument))
	}
	method := ""
	for _, word := range strings.Split(name, "_") {
		method += strings.ToUpper(word[:1]) + word[1:]
	}
	if token.IsKeyword(name) {
		method += "_"
	}
	return receiver.MethodByName(method).Call(values)
}

func run(client *openapi.APIClient, o order) (any, error) {
	var model reflect.Value
	if o.Model != "" {
		model = reflect.New(reflect.TypeOf(models[o.Model]))
		if err := json.Unmarshal([]byte(o.JSON), model.Interface()); err != nil || o.Operation == "" {
			return model.Interface(), err
		}
	}
	arguments := []any{context.WithValue(context.Background(), tokenKey, os.Args[2])}
	for _, value := range o.Path {
		arguments = append(arguments, value)
	}
	request := call(reflect.ValueOf(client.DefaultAPI), o.Operation, arguments...)[0]
	if o.Model != "" {
		request = call(request, o.Model, model.Elem().Interface())[0]
	}
	for _, query := range o.Query {
		if query.Value != nil {
			request = call(request, query.Name, *query.Value)[0]
		}
	}
	results := call(request, "execute")
	err, _ := results[2].Interface().(error)
	if refusal, ok := err.(*openapi.GenericOpenAPIError); ok && refusal.Model() != nil {
		return refusal.Model(), nil
	}
	return results[0].Interface(), err
}

func main() {
	configuration := openapi.NewConfiguration()
	configuration.Servers = openapi.ServerConfigurations{{URL: os.Args[1]}}
	client := openapi.NewAPIClient(configuration)
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var o order
		if in.Decode(&o) != nil {
			return
		}
		value, err := run(client, o)
		if err == nil {
			err = out.Encode(map[string]any{"value": value})
		}
		if err != nil {
			out.Encode(map[string]any{"error": err.Error()})
		}
	}
}
